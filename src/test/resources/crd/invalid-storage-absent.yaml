# api server: spec: storage: is required; set storage: {data: {size: 10Gi}}, or for tests type: Ephemeral with acknowledgeDataLoss: true
# operator: spec.storage: is required; set storage: {data: {size: 10Gi}}, or for tests set type: Ephemeral and acknowledgeDataLoss: true
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  replicas: 3
