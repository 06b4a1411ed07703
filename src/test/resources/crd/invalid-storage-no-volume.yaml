# api server: spec.storage: storage.data: is required; set data: {size: 10Gi}, or for tests type: Ephemeral with acknowledgeDataLoss: true
# operator: spec.storage.data: is required for Persistent storage; set data: {size: 10Gi}, or for tests set type: Ephemeral and acknowledgeDataLoss: true
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {type: Persistent}
