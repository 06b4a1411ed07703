---
apiVersion: "zookeeper.quorate.dev/v1beta1"
kind: "ZookeeperCluster"
metadata:
  labels:
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/part-of: "scratch"
    helm.sh/chart: "zookeeper-cluster-0.1.0-SNAPSHOT"
  name: "scratch"
  namespace: "team-a"
spec:
  replicas: 1
  storage:
    acknowledgeDataLoss: true
    type: "Ephemeral"
