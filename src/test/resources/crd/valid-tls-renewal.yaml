# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
  annotations: {zookeeper.quorate.dev/renew-authorities: "2026-12-21T10:00:00+01:00"}
spec:
  tls: {clients: Required}
  storage: {data: {size: 10Gi}}
