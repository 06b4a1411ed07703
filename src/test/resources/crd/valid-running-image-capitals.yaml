# differs: the API server sees a new resource here; it would accept an unchanged stored value (validation ratcheting)
# api server: spec.image: image: invalid image reference; use a lowercase name without a protocol, such as docker.io/library/zookeeper:3.9.7
# operator: accepted
# warning: SpecWarning spec.image: "ZooKeeper:3.9.7" has uppercase letters in the repository name, so members that restart cannot start; use zookeeper:3.9.7
# running: 3.9.7
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  image: "ZooKeeper:3.9.7"
  storage: {data: {size: 10Gi}}
