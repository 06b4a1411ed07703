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
  name: "quorate-protect-dependents"
spec:
  failurePolicy: "Ignore"
  matchConditions:
  - expression: "!(request.userInfo.username in [])"
    name: "not-exempt"
  - expression: "!has(oldObject.metadata.ownerReferences) || !has(request.options.preconditions)\
      \ || !has(request.options.preconditions.uid)"
    name: "not-garbage-collected"
  - expression: "!(request.resource.resource == 'networkpolicies' && oldObject.?metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('')\
      \ == 'quorate') && !(request.resource.resource == 'zookeeperbackups' && oldObject.?metadata.?labels[?'zookeeper.quorate.dev/schedule'].hasValue())"
    name: "not-created-by-the-operator"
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
      - "zookeeperusers"
      - "zookeeperznodes"
      - "zookeeperbackupschedules"
      - "zookeeperbackups"
      scope: "*"
    - apiGroups:
      - "networking.k8s.io"
      apiVersions:
      - "*"
      operations:
      - "DELETE"
      resources:
      - "networkpolicies"
      scope: "*"
  paramKind:
    apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
  validations:
  - expression: "!variables.protected || !variables.concerned || variables.inAnotherRelease\
      \ || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')\
      \ == 'true' || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))"
    messageExpression: "request.kind.kind + ' ' + oldObject.metadata.name + ' was\
      \ not deleted, because it belongs to the protected ensemble ' + params.metadata.name\
      \ + '; to delete it, run: kubectl annotate ' + request.resource.resource + '\
      \ ' + oldObject.metadata.name + ' -n ' + params.metadata.namespace + ' --overwrite\
      \ zookeeper.quorate.dev/allow-deletion=true && kubectl delete ' + request.resource.resource\
      \ + ' ' + oldObject.metadata.name + ' -n ' + params.metadata.namespace"
  variables:
  - expression: "params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('')\
      \ != 'Ephemeral' && !has(params.metadata.deletionTimestamp) && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')\
      \ == 'true')"
    name: "protected"
  - expression: "oldObject.?spec.?podSelector.?matchLabels.orValue({})"
    name: "podLabels"
  - expression: "variables.podLabels[?'zookeeper.quorate.dev/cluster'].orValue('')\
      \ == params.metadata.name || oldObject.?spec.?podSelector.?matchExpressions.orValue([]).exists(term,\
      \ term.key == 'zookeeper.quorate.dev/cluster' && term.operator == 'In' && params.metadata.name\
      \ in term.values) || size(variables.podLabels) > 0 && variables.podLabels.all(key,\
      \ key + '=' + variables.podLabels[key] in ['app.kubernetes.io/name=zookeeper',\
      \ 'app.kubernetes.io/managed-by=quorate', 'app.kubernetes.io/component=server'])"
    name: "selectsMembers"
  - expression: "request.resource.resource == 'networkpolicies' ? variables.selectsMembers\
      \ : oldObject.spec.clusterRef.name.trim() == params.metadata.name && oldObject.spec.clusterRef.?namespace.orValue(params.metadata.namespace).trim()\
      \ == params.metadata.namespace"
    name: "concerned"
  - expression: "oldObject.?metadata.?annotations[?'meta.helm.sh/release-name'].hasValue()\
      \ && oldObject.metadata.annotations['meta.helm.sh/release-name'] != params.?metadata.?annotations[?'meta.helm.sh/release-name'].orValue('')"
    name: "inAnotherRelease"
