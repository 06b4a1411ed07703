# api server: spec.storage.data.size: Required value
# operator: spec.storage.data.size: is required; use a value such as 10Gi
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {storageClassName: fast}}
