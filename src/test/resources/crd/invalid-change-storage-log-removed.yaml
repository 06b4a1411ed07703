# differs: the operator compares with the live volumes instead
# api server: spec.storage: storage.log: cannot be added or removed after creation; revert the change, or migrate to a new ensemble
# operator: accepted
# before
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {size: 10Gi}, log: {size: 5Gi}}
---
# after
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {size: 10Gi}}
