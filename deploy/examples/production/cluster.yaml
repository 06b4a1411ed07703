# Three voters on three nodes, spread over zones, transaction logs on a volume of their own. Name your storage class for
# fast disks: every write waits until a majority has synced its transaction log. Clients need the certificate in the Secret
# orders-client-tls (docs/security.md).
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: orders
spec:
  version: "3.9.6"
  replicas: 3
  tls:
    clients: Required
  config:
    autopurge.snapRetainCount: "5"
    maxClientCnxns: "200"
  jvm:
    heap: 2Gi
  logging:
    format: JSON
  storage:
    data:
      size: 20Gi
    log:
      size: 10Gi
    retention:
      whenDeleted: Retain
      whenScaled: Retain
  pod:
    resources:
      requests:
        cpu: "1"
        memory: 4Gi
      limits:
        memory: 4Gi
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                zookeeper.quorate.dev/cluster: orders
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            zookeeper.quorate.dev/cluster: orders
