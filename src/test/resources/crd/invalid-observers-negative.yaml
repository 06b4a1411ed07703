# api server: spec.observers.replicas: spec.observers.replicas in body should be greater than or equal to 0
# operator: spec.observers.replicas: -1 is not between 0 and 100; use a value in this range
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  observers: {replicas: -1}
  storage: {data: {size: 10Gi}}
