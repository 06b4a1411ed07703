# ZooKeeper 3.9 does not start if the interval has a unit
# differs: the API server does not know which keys belong to which release
# api server: accepted
# operator: spec.config.autopurge.purgeInterval: "30m" has a unit, which requires ZooKeeper 3.10.0 or later; use a number of hours without a unit, such as 1
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.9.7
  config: {autopurge.purgeInterval: 30m}
  storage: {data: {size: 10Gi}}
