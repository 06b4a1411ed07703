# ZooKeeper stores the interval as milliseconds in a 32-bit integer
# differs: the API server does not know which keys belong to which release
# api server: accepted
# operator: spec.config.autopurge.purgeInterval: "720" overflows ZooKeeper's 32-bit timer, which would disable the task; use at most 596 hours
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.10.0
  config: {autopurge.purgeInterval: "720"}
  storage: {data: {size: 10Gi}}
