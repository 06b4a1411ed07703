# ZooKeeper adds the prefix itself, so it would appear twice
# api server: accepted
# operator: spec.config.zookeeper.snapCount: has no effect, because ZooKeeper adds the "zookeeper." prefix itself; remove the prefix from the key
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "zookeeper.snapCount": "1000"
  storage: {data: {size: 10Gi}}
