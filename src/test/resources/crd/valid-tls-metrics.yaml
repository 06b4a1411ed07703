# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.10.0
  tls: {clients: Accepted, metrics: Required}
  storage: {data: {size: 10Gi}}
