# One voter in each of three zones, so the loss of a zone costs one vote. Without these lines members prefer different
# zones, but take the same one when no other has room. The storage class needs volumeBindingMode: WaitForFirstConsumer.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zones
spec:
  replicas: 3
  storage:
    data:
      size: 10Gi
  pod:
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            zookeeper.quorate.dev/cluster: zones
