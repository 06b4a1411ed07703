# api server: spec.version: version: not a valid ZooKeeper version; use a full version such as 3.9.7
# operator: spec.version: "3.9.7-1" is not a valid ZooKeeper version; use a full version such as 3.9.7
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.9.7-1
  storage: {data: {size: 10Gi}}
