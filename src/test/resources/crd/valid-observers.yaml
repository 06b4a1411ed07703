# observers with separate storage settings
# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  observers: {replicas: 2, storage: {data: {size: 2Gi}}}
  storage: {data: {size: 10Gi}}
