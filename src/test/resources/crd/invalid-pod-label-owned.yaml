# api server: spec.pod.labels: remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*
# operator: spec.pod.labels.zookeeper.quorate.dev/role: is reserved for the operator or Kubernetes; remove it or use a different key
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {labels: {zookeeper.quorate.dev/role: voter}}
  storage: {data: {size: 10Gi}}
