# api server: spec.clientService.labels: remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*
# operator: spec.clientService.labels.app.kubernetes.io/managed-by: is reserved for the operator or Kubernetes; remove it or use a different key
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  clientService: {labels: {app.kubernetes.io/managed-by: me}}
  storage: {data: {size: 10Gi}}
