# For tests that need an ensemble and no data: no volumes, so acknowledged writes are lost when pods go. The resource
# says so in its conditions for as long as it lives.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: scratch
spec:
  replicas: 3
  jvm:
    heap: 96Mi
  storage:
    type: Ephemeral
    acknowledgeDataLoss: true
  pod:
    resources:
      requests:
        cpu: 50m
        memory: 256Mi
      limits:
        memory: 256Mi
