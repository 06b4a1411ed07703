# api server: spec.pod.labels: remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*
# operator: spec.pod.labels.statefulset.kubernetes.io/pod-name: is reserved for the operator or Kubernetes; remove it or use a different key
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {labels: {statefulset.kubernetes.io/pod-name: zk-0}}
  storage: {data: {size: 10Gi}}
