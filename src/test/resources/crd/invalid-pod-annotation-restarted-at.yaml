# would conflict with kubectl rollout restart
# api server: spec.pod.annotations: remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*. To restart the members, set zookeeper.quorate.dev/restart-at in metadata.annotations
# operator: spec.pod.annotations.kubectl.kubernetes.io/restartedAt: is reserved for the operator or Kubernetes; remove it. To restart the members, set zookeeper.quorate.dev/restart-at in metadata.annotations
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {annotations: {kubectl.kubernetes.io/restartedAt: now}}
  storage: {data: {size: 10Gi}}
