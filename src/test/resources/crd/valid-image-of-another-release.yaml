# api server: accepted
# operator: accepted
# warning: SpecWarning spec.image: has the tag 3.8.5, but spec.version is 3.9.7; set both to the ZooKeeper version in the image
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  image: "zookeeper:3.8.5-temurin"
  storage: {data: {size: 10Gi}}
