# api server: spec.version: version: not a valid ZooKeeper version; use a full version such as 3.9.7
# operator: spec.version: "latest" is not a valid ZooKeeper version; use a full version such as 3.9.7
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: latest
  storage: {data: {size: 10Gi}}
