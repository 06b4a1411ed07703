# api server: spec.replicas: spec.replicas in body should be greater than or equal to 1
# operator: spec.replicas: 0 is not between 1 and 9; use 1, 3, 5, 7 or 9 voters, and add spec.observers for more read capacity
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  replicas: 0
  storage: {data: {size: 10Gi}}
