# a key in the wrong case has always been accepted, so it must not be rejected
# api server: accepted
# operator: accepted
# warning: UnknownConfig spec.config.ticktime: is not a known ZooKeeper setting, so it is not written to zoo.cfg; did you mean tickTime?
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {ticktime: "3000"}
  storage: {data: {size: 10Gi}}
