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
    team: "storage"
  name: "zoo-operator-protect-parts"
spec:
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "!(request.userInfo.username in [])"
    name: "not-exempt"
  - expression: "request.resource.resource == 'namespaces' || !has(request.options.preconditions)\
      \ || !has(request.options.preconditions.uid)"
    name: "by-name-alone"
  matchConstraints:
    matchPolicy: "Equivalent"
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - "*"
      operations:
      - "DELETE"
      resources:
      - "namespaces"
      - "persistentvolumeclaims"
      scope: "*"
    - apiGroups:
      - "apps"
      apiVersions:
      - "*"
      operations:
      - "DELETE"
      resources:
      - "statefulsets"
      scope: "*"
  paramKind:
    apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
  validations:
  - expression: "!variables.protected || !variables.concerned || variables.harmless\
      \ || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')\
      \ == 'true' || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))"
    messageExpression: "request.kind.kind + ' ' + oldObject.metadata.name + ' is required\
      \ by the protected ensemble ' + params.metadata.namespace + '/' + params.metadata.name\
      \ + '; to delete it anyway, first run: kubectl annotate ' + request.resource.resource\
      \ + ' ' + oldObject.metadata.name + ' -n ' + params.metadata.namespace + ' --overwrite\
      \ zookeeper.quorate.dev/allow-deletion=true'"
  variables:
  - expression: "params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('')\
      \ != 'Ephemeral' && !has(params.metadata.deletionTimestamp) && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')\
      \ == 'true')"
    name: "protected"
  - expression: "request.resource.resource == 'namespaces' || oldObject.?metadata.?labels[?'zookeeper.quorate.dev/cluster'].orValue('')\
      \ == params.metadata.name"
    name: "concerned"
  - expression: "request.resource.resource == 'statefulsets' && request.options.?propagationPolicy.orValue('')\
      \ == 'Orphan' || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/left'].hasValue()"
    name: "harmless"
