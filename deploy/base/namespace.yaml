apiVersion: v1
kind: Namespace
metadata:
  name: quorate-system
  # Pruning the namespace would delete the ensembles in it, with their PVCs.
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/name: quorate
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
