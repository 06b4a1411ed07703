---
apiVersion: "monitoring.coreos.com/v1"
kind: "PodMonitor"
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false"
    helm.sh/resource-policy: "keep"
  labels:
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/part-of: "zk"
    helm.sh/chart: "zookeeper-cluster-0.1.0-SNAPSHOT"
    release: "prometheus"
    team: "storage"
  name: "zk"
  namespace: "team-a"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: "quorate"
      zookeeper.quorate.dev/cluster: "zk"
  podMetricsEndpoints:
  - port: "metrics"
    path: "/metrics"
    interval: "15s"
    scrapeTimeout: "10s"
    relabelings:
    - sourceLabels:
      - "__meta_kubernetes_pod_label_zookeeper_quorate_dev_cluster"
      targetLabel: "ensemble"
  - port: "metrics-tls"
    path: "/metrics"
    interval: "15s"
    scrapeTimeout: "10s"
    scheme: "https"
    tlsConfig:
      insecureSkipVerify: true
    relabelings:
    - sourceLabels:
      - "__meta_kubernetes_pod_name"
      regex: "(.+)"
      replacement: "$1.zk-members.team-a.svc:7000"
      targetLabel: "__address__"
    - sourceLabels:
      - "__meta_kubernetes_pod_label_zookeeper_quorate_dev_cluster"
      targetLabel: "ensemble"
