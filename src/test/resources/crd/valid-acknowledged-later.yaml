# api server: accepted
# operator: accepted
# warning: EphemeralStorage spec.storage.type: Ephemeral storage is deleted with its pod, and all data is lost if half of the pods are deleted at the same time; use Persistent storage for data that you need
# before
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {type: Ephemeral, acknowledgeDataLoss: true}
---
# after
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {type: Ephemeral, acknowledgeDataLoss: true}
  paused: true
