# the memory limit is derived from the heap size
# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {heap: 4Gi}
  storage: {data: {size: 10Gi}}
