# differs: CEL rules cannot read annotations
# api server: accepted
# operator: metadata.annotations.zookeeper.quorate.dev/restart-at: "now, please" is not 1 to 64 printable ASCII characters without spaces; use the current time, such as 2026-01-31T12:00:00Z
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
  annotations: {zookeeper.quorate.dev/restart-at: "now, please"}
spec:
  storage: {data: {size: 10Gi}}
