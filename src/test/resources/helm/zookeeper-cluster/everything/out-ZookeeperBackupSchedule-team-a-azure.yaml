---
apiVersion: "zookeeper.quorate.dev/v1beta1"
kind: "ZookeeperBackupSchedule"
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false"
    helm.sh/resource-policy: "keep"
  labels:
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/part-of: "zk"
    helm.sh/chart: "zookeeper-cluster-0.1.0-SNAPSHOT"
    team: "storage"
  name: "azure"
  namespace: "team-a"
spec:
  clusterRef:
    name: "zk"
  schedule: "@daily"
  storage:
    azure:
      account: "acme"
      container: "backups"
