# the 4lw commands that Datadog and other agents require; the operator adds the ones that it needs
# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {4lw.commands.whitelist: "stat, mntr,ruok , srvr"}
  storage: {data: {size: 10Gi}}
