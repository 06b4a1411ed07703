# api server: accepted
# operator: accepted
# warning: SpecWarning spec.image: "registry.example.com:5000/zookeeper" is not pinned, so a restarted member may run a different ZooKeeper version; use a version tag or a digest
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  image: "registry.example.com:5000/zookeeper"
  storage: {data: {size: 10Gi}}
