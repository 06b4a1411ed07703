# api server: spec.replicas: 4 voters tolerate no more failures than 3; use 3 or 5
# operator: spec.replicas: 4 voters tolerate no more failures than 3; use an odd number: 3 or 5
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  replicas: 4
  storage: {data: {size: 10Gi}}
