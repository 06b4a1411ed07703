# api server: spec.storage.retention.whenDeleted: Unsupported value: "Keep": supported values: "Delete", "Retain"
# operator: spec.storage.retention.whenDeleted: "Keep" is not one of Retain, Delete; correct or remove the value
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {size: 10Gi}, retention: {whenDeleted: Keep}}
