---
apiVersion: "admissionregistration.k8s.io/v1"
kind: "ValidatingAdmissionPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "quorate"
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
    helm.sh/chart: "quorate-0.1.0-SNAPSHOT"
  name: "quorate-protect-helm-releases"
spec:
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "!(request.userInfo.username in [])"
    name: "not-exempt"
  - expression: "oldObject.?metadata.?labels.?status.orValue('') != 'uninstalling'"
    name: "starts-uninstalling"
  matchConstraints:
    matchPolicy: "Equivalent"
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        owner: "helm"
        status: "uninstalling"
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - "*"
      operations:
      - "UPDATE"
      resources:
      - "secrets"
      - "configmaps"
      scope: "*"
  paramKind:
    apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
  validations:
  - expression: "!variables.protected || params.?metadata.?annotations[?'meta.helm.sh/release-name'].orValue('')\
      \ != object.metadata.labels.name || params.?metadata.?annotations[?'helm.sh/resource-policy'].orValue('')\
      \ == 'keep'"
    messageExpression: "'the Helm release cannot be marked as uninstalling, because\
      \ it contains the protected ensemble ' + params.metadata.name"
  variables:
  - expression: "params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('')\
      \ != 'Ephemeral' && !has(params.metadata.deletionTimestamp) && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')\
      \ == 'true')"
    name: "protected"
