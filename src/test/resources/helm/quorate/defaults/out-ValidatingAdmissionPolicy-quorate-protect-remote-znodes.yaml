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
  name: "quorate-protect-remote-znodes"
spec:
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "!(request.userInfo.username in [])"
    name: "not-exempt"
  - expression: "request.resource.resource == 'namespaces' || oldObject.metadata.name\
      \ == params.metadata.name && (!has(oldObject.metadata.ownerReferences) || !has(request.options.preconditions)\
      \ || !has(request.options.preconditions.uid))"
    name: "concerned"
  matchConstraints:
    matchPolicy: "Equivalent"
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - "zookeeper.quorate.dev"
      apiVersions:
      - "*"
      operations:
      - "DELETE"
      resources:
      - "zookeeperznodes"
      scope: "*"
    - apiGroups:
      - ""
      apiVersions:
      - "*"
      operations:
      - "DELETE"
      resources:
      - "namespaces"
      scope: "*"
  paramKind:
    apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperZnode"
  validations:
  - expression: "!variables.protected || variables.leftToHelm || has(oldObject.metadata.deletionTimestamp)\
      \ || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')\
      \ == 'true' || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))"
    messageExpression: "'ZookeeperZnode ' + params.metadata.name + ' is protected,\
      \ because it belongs to the ensemble ' + params.spec.clusterRef.namespace +\
      \ '/' + params.spec.clusterRef.name + '; to delete ' + request.kind.kind + '\
      \ ' + oldObject.metadata.name + ', first run: kubectl annotate ' + request.resource.resource\
      \ + ' ' + oldObject.metadata.name + ' -n ' + params.metadata.namespace + ' --overwrite\
      \ zookeeper.quorate.dev/allow-deletion=true'"
  variables:
  - expression: "request.resource.resource == 'namespaces' ? params : oldObject"
    name: "subject"
  - expression: "variables.subject.metadata.?annotations.orValue({})"
    name: "annotations"
  - expression: "variables.subject.spec.clusterRef.?namespace.orValue(params.metadata.namespace).trim()\
      \ != params.metadata.namespace && !variables.subject.?status.?conditions.orValue([]).exists(condition,\
      \ condition.reason == 'ClusterMissing') && !has(variables.subject.metadata.deletionTimestamp)\
      \ && !(variables.annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')\
      \ == 'true')"
    name: "protected"
  - expression: "'meta.helm.sh/release-namespace' in variables.annotations && (variables.annotations['meta.helm.sh/release-namespace']\
      \ == params.metadata.namespace || request.resource.resource != 'namespaces'\
      \ && 'zookeeper.quorate.dev/deletion-check' in variables.annotations)"
    name: "leftToHelm"
