# Three voters with small heaps, for a look around: about 200 MB of memory each.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
spec:
  replicas: 3
  jvm:
    heap: 96Mi
  storage:
    data:
      size: 1Gi
  pod:
    resources:
      requests:
        cpu: 100m
        memory: 256Mi
      limits:
        memory: 256Mi
