# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# pasted from a zoo.cfg: all invalid keys are reported together
# operator: spec.config.admin.serverPort: configures the admin server or the metrics endpoint, which the operator manages; remove it
# operator: spec.config.syncLimit: "0" is not an integer in the allowed range; use an integer from 1 to 999999999
# operator: spec.config.4lw.commands.whitelist: "wchp" is not a list of the allowed four-letter-word commands: conf, cons, dirs, dump, envi, gtmk, hash, isro, mntr, ruok, srvr, stat, wchs; use a comma-separated list of these commands
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    standaloneEnabled: false
    "4lw.commands.whitelist": "wchp"
    admin.enableServer: true
    admin.serverPort: 9090
    syncLimit: 0
  storage: {data: {size: 10Gi}}
