# api server: spec.observers.storage: storage.acknowledgeDataLoss: Ephemeral storage loses acknowledged writes when pods are deleted; set it to true, or use type: Persistent
# operator: spec.observers.storage.acknowledgeDataLoss: must be true, because Ephemeral storage can lose acknowledged writes when pods are deleted; set acknowledgeDataLoss: true to accept that risk, or use type: Persistent
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  observers: {replicas: 0, storage: {type: Ephemeral}}
  storage: {data: {size: 10Gi}}
