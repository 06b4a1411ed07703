# api server: spec.image: image: invalid image reference; use a lowercase name without a protocol, such as docker.io/library/zookeeper:3.9.7
# operator: spec.image: "zookeeper:3.9.7 --privileged" is not a valid image reference; use a value such as docker.io/library/zookeeper:3.9.7
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  image: "zookeeper:3.9.7 --privileged"
  storage: {data: {size: 10Gi}}
