# ZooKeeper accepts a unit since 3.10
# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.10.0
  config: {autopurge.purgeInterval: 30m}
  storage: {data: {size: 10Gi}}
