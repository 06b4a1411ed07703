---
apiVersion: "zookeeper.quorate.dev/v1beta1"
kind: "ZookeeperZnode"
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false"
    helm.sh/resource-policy: "keep"
  labels:
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/part-of: "zk"
    helm.sh/chart: "zookeeper-cluster-0.1.0-SNAPSHOT"
    team: "storage"
  name: "open"
  namespace: "team-a"
spec:
  clusterRef:
    name: "zk"
