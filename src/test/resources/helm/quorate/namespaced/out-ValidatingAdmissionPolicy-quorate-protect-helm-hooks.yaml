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
  name: "quorate-protect-helm-hooks"
spec:
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "!(request.userInfo.username in [])"
    name: "not-exempt"
  matchConstraints:
    matchPolicy: "Equivalent"
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
      - key: "zookeeper.quorate.dev/deletion-check"
        operator: "Exists"
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - "*"
      operations:
      - "CREATE"
      resources:
      - "configmaps"
      scope: "*"
  paramKind:
    apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
  validations:
  - expression: "!variables.protected || object.metadata.labels['zookeeper.quorate.dev/deletion-check']\
      \ != params.metadata.name"
    messageExpression: "'nothing was deleted, because the ensemble ' + params.metadata.name\
      \ + ' has data and is protected; to delete ' + object.data.resources + ', first\
      \ run: kubectl annotate ' + object.data.resources + ' -n ' + params.metadata.namespace\
      \ + ' --overwrite zookeeper.quorate.dev/allow-deletion=true'"
  variables:
  - expression: "params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('')\
      \ != 'Ephemeral' && !has(params.metadata.deletionTimestamp) && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')\
      \ == 'true')"
    name: "protected"
