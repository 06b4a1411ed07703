# api server: spec.storage.type: Unsupported value: "Memory": supported values: "Ephemeral", "Persistent"
# operator: spec.storage.type: "Memory" is not one of Persistent, Ephemeral; correct or remove the value
# operator: spec.storage.data: is required for Persistent storage; set data: {size: 10Gi}, or for tests set type: Ephemeral and acknowledgeDataLoss: true
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {type: Memory}
