# api server: accepted
# operator: spec.config.observerMasterPort: "2181" is a port that ZooKeeper already uses; use a different port, such as 2191
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "observerMasterPort": "2181"
  storage: {data: {size: 10Gi}}
