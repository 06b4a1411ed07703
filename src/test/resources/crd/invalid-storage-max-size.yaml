# api server: spec.storage.data: maxSize: must be a quantity that is not less than size, for example 100Gi
# operator: spec.storage.data.maxSize: "5Gi" is not a quantity, or is less than size; use a value of at least size, such as 100Gi
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {size: 10Gi, maxSize: 5Gi}}
