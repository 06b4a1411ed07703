---
apiVersion: "zookeeper.quorate.dev/v1beta1"
kind: "ZookeeperCluster"
metadata:
  labels:
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/part-of: "zk"
    helm.sh/chart: "zookeeper-cluster-0.1.0-SNAPSHOT"
  name: "zk"
  namespace: "team-a"
spec:
  replicas: 3
  storage:
    data:
      size: "10Gi"
