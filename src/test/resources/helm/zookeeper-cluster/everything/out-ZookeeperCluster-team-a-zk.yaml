---
apiVersion: "zookeeper.quorate.dev/v1beta1"
kind: "ZookeeperCluster"
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false"
    example.com/owner: "storage"
    helm.sh/resource-policy: "keep"
  labels:
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/part-of: "zk"
    helm.sh/chart: "zookeeper-cluster-0.1.0-SNAPSHOT"
    team: "storage"
  name: "zk"
  namespace: "team-a"
spec:
  config:
    tickTime: "2000"
  image: "registry.example.com/zookeeper:3.8.6"
  logging:
    format: "JSON"
  pod:
    imagePullSecrets:
    - name: "mirror"
    resources:
      limits:
        memory: "4Gi"
    securityContext:
      runAsUser: 1000660000
  replicas: 5
  storage:
    data:
      size: "50Gi"
      storageClassName: "fast"
    log:
      size: "10Gi"
  version: "3.8.6"
