# differs: the operator compares with the live volumes instead
# api server: spec.storage: storage.type: cannot change, because members would start without their data; revert it, or migrate to a new ensemble
# operator: accepted
# warning: EphemeralStorage spec.storage.type: Ephemeral storage is deleted with its pod, and all data is lost if half of the pods are deleted at the same time; use Persistent storage for data that you need
# before
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {size: 10Gi}}
---
# after
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {type: Ephemeral, acknowledgeDataLoss: true}
