# differs: CEL rules cannot read annotations
# api server: accepted
# operator: metadata.annotations.zookeeper.quorate.dev/renew-authorities: "now" is not a timestamp with a time zone; use a value such as 2026-01-31T12:00:00Z
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
  annotations: {zookeeper.quorate.dev/renew-authorities: now}
spec:
  tls: {clients: Required}
  storage: {data: {size: 10Gi}}
