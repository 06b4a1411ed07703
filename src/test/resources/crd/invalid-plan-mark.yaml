# differs: CEL rules cannot read annotations
# api server: accepted
# operator: metadata.annotations.zookeeper.quorate.dev/plan: "yes" is not "true" or "false"; use "true" to review and approve changes before they are applied, or remove the annotation
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
  annotations: {zookeeper.quorate.dev/plan: "yes"}
spec:
  storage: {data: {size: 10Gi}}
