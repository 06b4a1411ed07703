# Observers have a separate StatefulSet, volumes, pods and Service.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: pets
  namespace: shop
  uid: 6f0c1d3e-0000-4000-8000-000000000001
spec:
  replicas: 3
  storage:
    data: {size: 10Gi}
  observers:
    replicas: 2
    storage:
      data: {size: 4Gi, storageClassName: cheap}
    pod:
      nodeSelector: {zone: far}
