---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false"
    helm.sh/resource-policy: "keep"
  labels:
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/part-of: "zk"
    helm.sh/chart: "zookeeper-cluster-0.1.0-SNAPSHOT"
    team: "storage"
  name: "zk"
  namespace: "team-a"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/managed-by: "quorate"
          zookeeper.quorate.dev/cluster: "zk"
    - podSelector:
        matchLabels:
          zookeeper.quorate.dev/backup-of: "zk"
    ports:
    - port: 2181
    - port: 2281
    - port: 2888
    - port: 3888
  - from:
    - namespaceSelector:
        matchExpressions:
        - key: "kubernetes.io/metadata.name"
          operator: "In"
          values:
          - "quorate-system"
          - "team-a"
      podSelector:
        matchLabels:
          app.kubernetes.io/component: "operator"
          app.kubernetes.io/name: "quorate"
    ports:
    - port: 2181
    - port: 2281
    - port: 3888
    - port: 8080
  - from:
    - podSelector:
        matchLabels:
          app: "kafka"
    - podSelector:
        matchLabels:
          app.kubernetes.io/part-of: "zk"
          app.kubernetes.io/component: "test"
    ports:
    - port: 2181
    - port: 2281
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "monitoring"
    ports:
    - port: 7000
  podSelector:
    matchLabels:
      app.kubernetes.io/managed-by: "quorate"
      zookeeper.quorate.dev/cluster: "zk"
  policyTypes:
  - "Ingress"
