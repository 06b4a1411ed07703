# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.4lw.commands.whitelist: "wchp" is not a list of the allowed four-letter-word commands: conf, cons, dirs, dump, envi, gtmk, hash, isro, mntr, ruok, srvr, stat, wchs; use a comma-separated list of these commands
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "4lw.commands.whitelist": "wchp"
  storage: {data: {size: 10Gi}}
