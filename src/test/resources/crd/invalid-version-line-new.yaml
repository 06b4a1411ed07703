# api server: spec.version: version: this operator supports only ZooKeeper 3.8, 3.9 and 3.10; use 3.9.7, or an operator release that supports this version
# operator: spec.version: this operator supports ZooKeeper 3.8, 3.9 and 3.10, not 3.11; use 3.9.7, or an operator release that supports this version
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.11.0
  storage: {data: {size: 10Gi}}
