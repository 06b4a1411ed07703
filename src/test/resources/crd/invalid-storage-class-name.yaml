# api server: spec.storage.data.storageClassName: invalid object name; use lowercase letters, digits, dashes and dots
# operator: spec.storage.data.storageClassName: "Fast Disk" is not a valid StorageClass name; use a name from kubectl get storageclass, omit the field for the default class, or use "" for PVs without a class
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {size: 10Gi, storageClassName: "Fast Disk"}}
