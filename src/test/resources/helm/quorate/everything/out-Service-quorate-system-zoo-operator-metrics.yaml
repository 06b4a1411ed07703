---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    example.com/a: "b"
  labels:
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "quorate"
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
    helm.sh/chart: "quorate-0.1.0-SNAPSHOT"
    team: "storage"
  name: "zoo-operator-metrics"
  namespace: "quorate-system"
spec:
  clusterIP: "None"
  ports:
  - name: "http"
    port: 8080
    targetPort: "http"
  selector:
    app.kubernetes.io/name: "quorate"
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/component: "operator"
