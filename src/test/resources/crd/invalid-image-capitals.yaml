# api server: spec.image: image: invalid image reference; use a lowercase name without a protocol, such as docker.io/library/zookeeper:3.9.7
# operator: spec.image: "registry.example.com/Team/ZooKeeper:3.9.7-Debian" has uppercase letters in the repository name; use registry.example.com/team/zookeeper:3.9.7-Debian
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  image: "registry.example.com/Team/ZooKeeper:3.9.7-Debian"
  storage: {data: {size: 10Gi}}
