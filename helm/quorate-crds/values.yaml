# -- Keeps the CRDs when the release is uninstalled or Argo CD prunes. Deleting them deletes every ensemble of the
# Kubernetes cluster.
keep: true
# -- Annotations of the CRDs, for example an Argo CD sync wave.
annotations: {}
# -- Lets kubectl apply warn of keys in spec.config that no ZooKeeper knows, and refuse wrong values of the operator's
# annotations.
warnings: false
protection:
  # -- Rejects the deletion of an ensemble that has data, of the objects that belong to it, and of the CRDs, until an
  # annotation allows it. Requires permission to create a ValidatingAdmissionPolicy.
  enabled: true
  # -- Users who need no annotation: those that prune what has been taken out of Git.
  exempt:
    - system:serviceaccount:argocd:argocd-application-controller
    - system:serviceaccount:flux-system:helm-controller
    - system:serviceaccount:flux-system:kustomize-controller
# -- Lets the built-in roles view, edit and admin see or change the resources, and lets whoever has admin in a namespace
# install the operator for it.
aggregateClusterRoles: true
# -- Labels on every object.
commonLabels: {}
# -- Annotations on every object.
commonAnnotations: {}
