# hexadecimal, as in ZooKeeper's documentation; a tick count that was meant as milliseconds is accepted too
# api server: accepted
# operator: accepted
# warning: SpecWarning spec.config.jute.maxbuffer: clients need the same value, so start them with -Djute.maxbuffer; do not lower the value later; members keep their last 500 writes in the heap, so check the memory with kubectl zk sizing
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {initLimit: "30000", jute.maxbuffer: "0x9fffff"}
  storage: {data: {size: 10Gi}}
