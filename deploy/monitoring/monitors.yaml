# PodMonitors for the Prometheus Operator. They scrape the Quorate operator and all members of all ensembles. If your
# Prometheus selects PodMonitors by label (such as release) or by namespace, add that label or apply this file in that
# namespace. See docs/how-to/monitoring.md.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: quorate
spec:
  namespaceSelector: {any: true}
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
      app.kubernetes.io/component: operator
  podMetricsEndpoints:
    - port: http
      interval: 15s
      honorLabels: true # keeps the ensemble's namespace in the namespace label
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: zookeeper
spec:
  namespaceSelector: {any: true}
  selector:
    matchExpressions:
      - {key: zookeeper.quorate.dev/cluster, operator: Exists}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_label_zookeeper_quorate_dev_cluster]
          targetLabel: ensemble
    - port: metrics-tls # for spec.tls.metrics: Required; these members must be scraped by DNS name
      interval: 15s
      scheme: https
      tlsConfig: {insecureSkipVerify: true}
      relabelings:
        - sourceLabels:
            [__meta_kubernetes_pod_name, __meta_kubernetes_pod_label_zookeeper_quorate_dev_cluster, __meta_kubernetes_namespace]
          regex: (.+);(.+);(.+)
          replacement: $1.$2-members.$3.svc:7000
          targetLabel: __address__
        - sourceLabels: [__meta_kubernetes_pod_label_zookeeper_quorate_dev_cluster]
          targetLabel: ensemble
