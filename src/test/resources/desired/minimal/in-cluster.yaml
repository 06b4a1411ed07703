apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: pets
  namespace: shop
  uid: 6f0c1d3e-0000-4000-8000-000000000001
spec:
  storage:
    data: {size: 10Gi}
