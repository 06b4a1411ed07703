# The image comes from a mirror that asks for credentials: kubectl create secret docker-registry mirror …
# The image must hold the ZooKeeper of spec.version.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: mirrored
spec:
  version: "3.9.6"
  image: registry.example.com/mirror/zookeeper:3.9.6
  replicas: 3
  storage:
    data:
      size: 10Gi
  pod:
    imagePullSecrets:
      - name: mirror
