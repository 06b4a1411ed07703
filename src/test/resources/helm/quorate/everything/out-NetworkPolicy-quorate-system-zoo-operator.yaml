---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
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
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "monitoring"
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: "quorate"
          app.kubernetes.io/instance: "quorate"
          app.kubernetes.io/component: "test"
    ports:
    - port: "http"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "quorate"
      app.kubernetes.io/instance: "quorate"
      app.kubernetes.io/component: "operator"
  policyTypes:
  - "Ingress"
