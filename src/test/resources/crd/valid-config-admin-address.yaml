# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {admin.serverAddress: 127.0.0.1}
  storage: {data: {size: 10Gi}}
