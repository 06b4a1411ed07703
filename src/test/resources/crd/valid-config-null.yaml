# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {tickTime: null, cnxTimeout: null, tcpKeepAlive: null}
  storage: {data: {size: 10Gi}}
