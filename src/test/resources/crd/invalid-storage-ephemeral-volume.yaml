# api server: spec.storage: storage: data and log are not allowed with type Ephemeral; remove them, or use type: Persistent
# operator: spec.storage: data and log cannot be used with type Ephemeral; remove them or use type: Persistent
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {type: Ephemeral, acknowledgeDataLoss: true, data: {size: 10Gi}}
