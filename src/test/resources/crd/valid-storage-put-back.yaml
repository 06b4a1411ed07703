# only the operator knows whether a volume has been expanded, and it never shrinks one
# api server: accepted
# operator: accepted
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
  storage: {data: {size: 5Gi}}
