# api server: accepted
# operator: accepted
# warning: SpecWarning spec.config.autopurge.purgeInterval: 0 disables the purging of old snapshots and transaction logs, so the volumes will fill up; use at least 1, or remove the key
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {autopurge.purgeInterval: "0"}
  storage: {data: {size: 10Gi}}
