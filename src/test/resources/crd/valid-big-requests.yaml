# api server: accepted
# operator: accepted
# warning: SpecWarning spec.config.jute.maxbuffer: clients need the same value, so start them with -Djute.maxbuffer; do not lower the value later; members keep their last 500 writes in the heap, so check the memory with kubectl zk sizing
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {jute.maxbuffer: "4194304"}
  storage: {data: {size: 10Gi}}
