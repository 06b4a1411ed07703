# api server: spec.image: image: invalid image reference; use a lowercase name without a protocol, such as docker.io/library/zookeeper:3.9.7
# operator: spec.image: "https://registry.example.com/zookeeper:3.9.7" starts with a URL scheme, which is not allowed in an image reference; use registry.example.com/zookeeper:3.9.7
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  image: "https://registry.example.com/zookeeper:3.9.7"
  storage: {data: {size: 10Gi}}
