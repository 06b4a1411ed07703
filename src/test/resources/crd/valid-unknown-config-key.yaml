# the key is reported in a warning and not written to zoo.cfg
# api server: accepted
# operator: accepted
# warning: UnknownConfig spec.config.connectionMaxTokens: is not a known ZooKeeper setting, so it is not written to zoo.cfg; did you mean connection_throttle_tokens?
# warning: UnknownConfig spec.config.tickTme: is not a known ZooKeeper setting, so it is not written to zoo.cfg; did you mean tickTime?
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {tickTme: "2000", connectionMaxTokens: "10"}
  storage: {data: {size: 10Gi}}
