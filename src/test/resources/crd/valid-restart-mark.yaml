# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
  annotations: {zookeeper.quorate.dev/restart-at: "2026-01-31T12:00:00Z"}
spec:
  storage: {data: {size: 10Gi}}
