---
apiVersion: "monitoring.coreos.com/v1"
kind: "PodMonitor"
metadata:
  labels:
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "quorate"
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
    helm.sh/chart: "quorate-0.1.0-SNAPSHOT"
    team: "storage"
  name: "zoo-operator"
  namespace: "quorate-system"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: "quorate"
      app.kubernetes.io/instance: "quorate"
      app.kubernetes.io/component: "operator"
  podMetricsEndpoints:
  - port: "http"
    path: "/metrics"
    honorLabels: true
    interval: "15s"
    scrapeTimeout: "5s"
    metricRelabelings:
    - action: "drop"
      regex: "jvm_.*"
      sourceLabels:
      - "__name__"
