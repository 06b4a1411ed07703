# api server: spec: stopped: not allowed with Ephemeral storage, because all data would be lost; remove stopped, or delete the ZookeeperCluster
# operator: spec.stopped: stopping an ensemble with Ephemeral storage would delete all its data; remove spec.stopped, or delete the ZookeeperCluster
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  stopped: true
  storage: {type: Ephemeral, acknowledgeDataLoss: true}
