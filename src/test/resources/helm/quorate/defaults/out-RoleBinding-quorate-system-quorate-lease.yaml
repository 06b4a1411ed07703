---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  labels:
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "quorate"
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
    helm.sh/chart: "quorate-0.1.0-SNAPSHOT"
  name: "quorate-lease"
  namespace: "quorate-system"
roleRef:
  kind: "Role"
  apiGroup: "rbac.authorization.k8s.io"
  name: "quorate-lease"
subjects:
- kind: "ServiceAccount"
  name: "quorate"
  namespace: "quorate-system"
