---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false"
    helm.sh/resource-policy: "keep"
  name: "zk-extra"
  namespace: "team-a"
data:
  release: "zk"
