# api server: spec.tls.clients: Required value
# operator: spec.tls.clients: is required; use Required to reject plaintext clients, or Accepted to allow both TLS and plaintext
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  tls: {}
  storage: {data: {size: 10Gi}}
