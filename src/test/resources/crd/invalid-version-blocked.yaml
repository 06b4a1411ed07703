# api server: spec.version: version: 3.9.3 can lose acknowledged writes (ZOOKEEPER-4925); use 3.9.7
# operator: spec.version: 3.9.3 can lose acknowledged writes (ZOOKEEPER-4925); use 3.9.7
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.9.3
  storage: {data: {size: 10Gi}}
