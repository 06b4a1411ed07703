# kubectl, Helm and Argo CD continue after a rejected deletion. So these policies protect not only an ensemble, but also
# the objects that are usually deleted together with it. docs/how-to/delete.md describes them for users.
#
# The first match condition of a policy lists the exempt accounts. The charts replace it with the accounts in their values.
#
# matchConstraints and matchResources spell out their defaults. They are atomic, so a server-side apply would otherwise conflict
# with an earlier client-side apply.
#
# Protects a ZookeeperCluster that has formed and has PVCs.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-ensembles
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - {apiGroups: [zookeeper.quorate.dev], apiVersions: ["*"], operations: [DELETE], resources: [zookeeperclusters], scope: "*"}
  matchConditions:
    - name: not-exempt
      expression: "!(request.userInfo.username in [])"
    # The garbage collector sends a UID precondition. So do kapp and kpt, but the garbage collector deletes only objects that
    # have an owner.
    - name: not-garbage-collected
      expression: >-
        !has(oldObject.metadata.ownerReferences)
        || !has(request.options.preconditions) || !has(request.options.preconditions.uid)
  validations:
    - expression: >-
        !oldObject.?status.?formed.hasValue() || oldObject.?spec.?storage.?type.orValue('') == 'Ephemeral'
        || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true'
        || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))
      messageExpression: >-
        'the ensemble has data and is protected against deletion; to delete it, first run: kubectl annotate zkc '
        + oldObject.metadata.name + ' -n ' + oldObject.metadata.namespace + ' --overwrite zookeeper.quorate.dev/allow-deletion=true'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-ensembles
spec:
  policyName: zookeeper-protect-ensembles
  validationActions: [Deny]
---
# Helm 3 hides the error of a rejected deletion, and helm upgrade even succeeds. But it prints warnings.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-ensembles-helm-warning
spec:
  policyName: zookeeper-protect-ensembles
  validationActions: [Warn]
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {app.kubernetes.io/managed-by: Helm}
---
# Protects the PVCs until the operator has applied a change to whenDeleted: Retain. This policy exempts no account, and ignores
# allow-deletion. It reads the status instead of the PVCs, because the API server stops updating params of a built-in kind
# once their policy has been uninstalled, until it restarts.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-retained-pvcs
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - {apiGroups: [zookeeper.quorate.dev], apiVersions: ["*"], operations: [DELETE], resources: [zookeeperclusters], scope: "*"}
  variables:
    - name: voters
      expression: oldObject.?spec.?storage.?retention.?whenDeleted.orValue('Retain')
    - name: observers
      expression: oldObject.?spec.?observers.?storage.?retention.?whenDeleted.orValue(variables.voters)
  validations:
    - expression: >-
        oldObject.?status.?deletesPvcsOf.orValue([]).all(role,
        (role == 'observer' ? variables.observers : variables.voters) == 'Delete')
        || request.options.?propagationPolicy.orValue('') == 'Orphan' || has(oldObject.metadata.deletionTimestamp)
        || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))
      messageExpression: >-
        'whenDeleted: Retain is not in effect yet, so this would delete PVCs; try again when the operator has applied it.'
        + ' To delete only the resource, and keep its PVCs and running members, run: kubectl delete zkc '
        + oldObject.metadata.name + ' -n ' + oldObject.metadata.namespace + ' --cascade=orphan'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-retained-pvcs
spec:
  policyName: zookeeper-protect-retained-pvcs
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-retained-pvcs-helm-warning
spec:
  policyName: zookeeper-protect-retained-pvcs
  validationActions: [Warn]
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {app.kubernetes.io/managed-by: Helm}
---
# Protects an ensemble's namespace, PVCs and StatefulSets. The policy is evaluated once for each ensemble of the namespace,
# which it gets as params.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-parts
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: zookeeper.quorate.dev/v1beta1, kind: ZookeeperCluster}
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - {apiGroups: [""], apiVersions: ["*"], operations: [DELETE], resources: [namespaces, persistentvolumeclaims], scope: "*"}
      - {apiGroups: [apps], apiVersions: ["*"], operations: [DELETE], resources: [statefulsets], scope: "*"}
  matchConditions:
    - name: not-exempt
      expression: "!(request.userInfo.username in [])"
    # The operator and the garbage collector send a UID precondition; kubectl and Helm do not.
    # For a namespace, the API server adds one itself.
    - name: by-name-alone
      expression: >-
        request.resource.resource == 'namespaces'
        || !has(request.options.preconditions) || !has(request.options.preconditions.uid)
  variables:
    - name: protected
      expression: >-
        params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('') != 'Ephemeral'
        && !has(params.metadata.deletionTimestamp)
        && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true')
    - name: concerned
      expression: >-
        request.resource.resource == 'namespaces'
        || oldObject.?metadata.?labels[?'zookeeper.quorate.dev/cluster'].orValue('') == params.metadata.name
    - name: harmless
      expression: >-
        request.resource.resource == 'statefulsets' && request.options.?propagationPolicy.orValue('') == 'Orphan'
        || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/left'].hasValue()
  validations:
    - expression: >-
        !variables.protected || !variables.concerned || variables.harmless
        || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true'
        || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))
      messageExpression: >-
        request.kind.kind + ' ' + oldObject.metadata.name + ' is required by the protected ensemble '
        + params.metadata.namespace + '/' + params.metadata.name + '; to delete it anyway, first run: kubectl annotate '
        + request.resource.resource + ' ' + oldObject.metadata.name + ' -n ' + params.metadata.namespace
        + ' --overwrite zookeeper.quorate.dev/allow-deletion=true'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-parts
spec:
  policyName: zookeeper-protect-parts
  validationActions: [Deny]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
---
# Protects an ensemble's users, znodes, backup schedules, backups and NetworkPolicies in the same namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-dependents
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: zookeeper.quorate.dev/v1beta1, kind: ZookeeperCluster}
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [zookeeper.quorate.dev]
        apiVersions: ["*"]
        operations: [DELETE]
        scope: "*"
        resources: [zookeeperusers, zookeeperznodes, zookeeperbackupschedules, zookeeperbackups]
      - {apiGroups: [networking.k8s.io], apiVersions: ["*"], operations: [DELETE], resources: [networkpolicies], scope: "*"}
  matchConditions:
    - name: not-exempt
      expression: "!(request.userInfo.username in [])"
    - name: not-garbage-collected
      expression: >-
        !has(oldObject.metadata.ownerReferences)
        || !has(request.options.preconditions) || !has(request.options.preconditions.uid)
    # The operator deletes its own NetworkPolicy, and the expired backups of a schedule.
    - name: not-created-by-the-operator
      expression: >-
        !(request.resource.resource == 'networkpolicies'
        && oldObject.?metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'quorate')
        && !(request.resource.resource == 'zookeeperbackups'
        && oldObject.?metadata.?labels[?'zookeeper.quorate.dev/schedule'].hasValue())
  variables:
    - name: protected
      expression: >-
        params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('') != 'Ephemeral'
        && !has(params.metadata.deletionTimestamp)
        && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true')
    - name: podLabels
      expression: oldObject.?spec.?podSelector.?matchLabels.orValue({})
    # A NetworkPolicy selects members by the ensemble's name, or only by labels that the members of every ensemble have.
    - name: selectsMembers
      expression: >-
        variables.podLabels[?'zookeeper.quorate.dev/cluster'].orValue('') == params.metadata.name
        || oldObject.?spec.?podSelector.?matchExpressions.orValue([]).exists(term,
        term.key == 'zookeeper.quorate.dev/cluster' && term.operator == 'In' && params.metadata.name in term.values)
        || size(variables.podLabels) > 0 && variables.podLabels.all(key, key + '=' + variables.podLabels[key] in
        ['app.kubernetes.io/name=zookeeper', 'app.kubernetes.io/managed-by=quorate', 'app.kubernetes.io/component=server'])
    - name: concerned
      expression: >-
        request.resource.resource == 'networkpolicies' ? variables.selectsMembers
        : oldObject.spec.clusterRef.name.trim() == params.metadata.name
        && oldObject.spec.clusterRef.?namespace.orValue(params.metadata.namespace).trim() == params.metadata.namespace
    # Uninstalling an application's release does not touch the ensemble, so nothing in it is rejected.
    - name: inAnotherRelease
      expression: >-
        oldObject.?metadata.?annotations[?'meta.helm.sh/release-name'].hasValue()
        && oldObject.metadata.annotations['meta.helm.sh/release-name']
        != params.?metadata.?annotations[?'meta.helm.sh/release-name'].orValue('')
  validations:
    - expression: >-
        !variables.protected || !variables.concerned || variables.inAnotherRelease
        || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true'
        || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))
      messageExpression: >-
        request.kind.kind + ' ' + oldObject.metadata.name + ' was not deleted, because it belongs to the protected ensemble '
        + params.metadata.name + '; to delete it, run: kubectl annotate ' + request.resource.resource + ' ' + oldObject.metadata.name
        + ' -n ' + params.metadata.namespace + ' --overwrite zookeeper.quorate.dev/allow-deletion=true && kubectl delete '
        + request.resource.resource + ' ' + oldObject.metadata.name + ' -n ' + params.metadata.namespace
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-dependents
spec:
  policyName: zookeeper-protect-dependents
  validationActions: [Deny]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-dependents-helm-warning
spec:
  policyName: zookeeper-protect-dependents
  validationActions: [Warn]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {app.kubernetes.io/managed-by: Helm}
---
# Protects a ZookeeperZnode whose ensemble is in a different namespace, and the znode's namespace. A policy cannot read that
# ensemble, so the znode is protected until the operator reports that the ensemble is missing.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-remote-znodes
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: zookeeper.quorate.dev/v1beta1, kind: ZookeeperZnode}
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - {apiGroups: [zookeeper.quorate.dev], apiVersions: ["*"], operations: [DELETE], resources: [zookeeperznodes], scope: "*"}
      - {apiGroups: [""], apiVersions: ["*"], operations: [DELETE], resources: [namespaces], scope: "*"}
  matchConditions:
    - name: not-exempt
      expression: "!(request.userInfo.username in [])"
    - name: concerned
      expression: >-
        request.resource.resource == 'namespaces' || oldObject.metadata.name == params.metadata.name
        && (!has(oldObject.metadata.ownerReferences)
        || !has(request.options.preconditions) || !has(request.options.preconditions.uid))
  variables:
    - name: subject
      expression: "request.resource.resource == 'namespaces' ? params : oldObject"
    - name: annotations
      expression: variables.subject.metadata.?annotations.orValue({})
    - name: protected
      expression: >-
        variables.subject.spec.clusterRef.?namespace.orValue(params.metadata.namespace).trim() != params.metadata.namespace
        && !variables.subject.?status.?conditions.orValue([]).exists(condition, condition.reason == 'ClusterMissing')
        && !has(variables.subject.metadata.deletionTimestamp)
        && !(variables.annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true')
    # The release of an application, or a release whose pre-delete hook protects it.
    - name: leftToHelm
      expression: >-
        'meta.helm.sh/release-namespace' in variables.annotations
        && (variables.annotations['meta.helm.sh/release-namespace'] == params.metadata.namespace
        || request.resource.resource != 'namespaces' && 'zookeeper.quorate.dev/deletion-check' in variables.annotations)
  validations:
    - expression: >-
        !variables.protected || variables.leftToHelm || has(oldObject.metadata.deletionTimestamp)
        || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true'
        || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))
      messageExpression: >-
        'ZookeeperZnode ' + params.metadata.name + ' is protected, because it belongs to the ensemble '
        + params.spec.clusterRef.namespace + '/' + params.spec.clusterRef.name + '; to delete ' + request.kind.kind + ' '
        + oldObject.metadata.name + ', first run: kubectl annotate ' + request.resource.resource + ' '
        + oldObject.metadata.name + ' -n ' + params.metadata.namespace + ' --overwrite zookeeper.quorate.dev/allow-deletion=true'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-remote-znodes
spec:
  policyName: zookeeper-protect-remote-znodes
  validationActions: [Deny]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-remote-znodes-helm-warning
spec:
  policyName: zookeeper-protect-remote-znodes
  validationActions: [Warn]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {app.kubernetes.io/managed-by: Helm}
---
# Protects a ZookeeperUser whose ensemble is in a different namespace, in the same way.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-remote-users
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: zookeeper.quorate.dev/v1beta1, kind: ZookeeperUser}
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - {apiGroups: [zookeeper.quorate.dev], apiVersions: ["*"], operations: [DELETE], resources: [zookeeperusers], scope: "*"}
      - {apiGroups: [""], apiVersions: ["*"], operations: [DELETE], resources: [namespaces], scope: "*"}
  matchConditions:
    - name: not-exempt
      expression: "!(request.userInfo.username in [])"
    - name: concerned
      expression: >-
        request.resource.resource == 'namespaces' || oldObject.metadata.name == params.metadata.name
        && (!has(oldObject.metadata.ownerReferences)
        || !has(request.options.preconditions) || !has(request.options.preconditions.uid))
  variables:
    - name: subject
      expression: "request.resource.resource == 'namespaces' ? params : oldObject"
    - name: annotations
      expression: variables.subject.metadata.?annotations.orValue({})
    - name: protected
      expression: >-
        variables.subject.spec.clusterRef.?namespace.orValue(params.metadata.namespace).trim() != params.metadata.namespace
        && !variables.subject.?status.?conditions.orValue([]).exists(condition, condition.reason == 'ClusterMissing')
        && !has(variables.subject.metadata.deletionTimestamp)
        && !(variables.annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true')
    # The release of an application, or a release whose pre-delete hook protects it.
    - name: leftToHelm
      expression: >-
        'meta.helm.sh/release-namespace' in variables.annotations
        && (variables.annotations['meta.helm.sh/release-namespace'] == params.metadata.namespace
        || request.resource.resource != 'namespaces' && 'zookeeper.quorate.dev/deletion-check' in variables.annotations)
  validations:
    - expression: >-
        !variables.protected || variables.leftToHelm || has(oldObject.metadata.deletionTimestamp)
        || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true'
        || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))
      messageExpression: >-
        'ZookeeperUser ' + params.metadata.name + ' is protected, because it belongs to the ensemble '
        + params.spec.clusterRef.namespace + '/' + params.spec.clusterRef.name + '; to delete ' + request.kind.kind + ' '
        + oldObject.metadata.name + ', first run: kubectl annotate ' + request.resource.resource + ' '
        + oldObject.metadata.name + ' -n ' + params.metadata.namespace + ' --overwrite zookeeper.quorate.dev/allow-deletion=true'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-remote-users
spec:
  policyName: zookeeper-protect-remote-users
  validationActions: [Deny]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-remote-users-helm-warning
spec:
  policyName: zookeeper-protect-remote-users
  validationActions: [Warn]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {app.kubernetes.io/managed-by: Helm}
---
# The chart zookeeper-cluster creates a ConfigMap as a hook before Helm deletes anything. Rejecting it stops Helm.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-helm-hooks
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: zookeeper.quorate.dev/v1beta1, kind: ZookeeperCluster}
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions: [{key: zookeeper.quorate.dev/deletion-check, operator: Exists}]
    resourceRules:
      - {apiGroups: [""], apiVersions: ["*"], operations: [CREATE], resources: [configmaps], scope: "*"}
  matchConditions:
    - name: not-exempt
      expression: "!(request.userInfo.username in [])"
  variables:
    - name: protected
      expression: >-
        params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('') != 'Ephemeral'
        && !has(params.metadata.deletionTimestamp)
        && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true')
  validations:
    - expression: >-
        !variables.protected || object.metadata.labels['zookeeper.quorate.dev/deletion-check'] != params.metadata.name
      messageExpression: >-
        'nothing was deleted, because the ensemble ' + params.metadata.name + ' has data and is protected; to delete '
        + object.data.resources + ', first run: kubectl annotate ' + object.data.resources + ' -n ' + params.metadata.namespace
        + ' --overwrite zookeeper.quorate.dev/allow-deletion=true'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-helm-hooks
spec:
  policyName: zookeeper-protect-helm-hooks
  validationActions: [Deny]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
---
# Helm stores the status "uninstalling" before it runs hooks, and cannot upgrade a release with that status. It only logs
# the failure of this write, so rejecting it keeps the release "deployed".
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-helm-releases
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: zookeeper.quorate.dev/v1beta1, kind: ZookeeperCluster}
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {owner: helm, status: uninstalling}
    resourceRules:
      - {apiGroups: [""], apiVersions: ["*"], operations: [UPDATE], resources: [secrets, configmaps], scope: "*"}
  matchConditions:
    - name: not-exempt
      expression: "!(request.userInfo.username in [])"
    # The selector also matches an object that had these labels before the update.
    - name: starts-uninstalling
      expression: oldObject.?metadata.?labels.?status.orValue('') != 'uninstalling'
  variables:
    - name: protected
      expression: >-
        params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('') != 'Ephemeral'
        && !has(params.metadata.deletionTimestamp)
        && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true')
  validations:
    - expression: >-
        !variables.protected
        || params.?metadata.?annotations[?'meta.helm.sh/release-name'].orValue('') != object.metadata.labels.name
        || params.?metadata.?annotations[?'helm.sh/resource-policy'].orValue('') == 'keep'
      messageExpression: >-
        'the Helm release cannot be marked as uninstalling, because it contains the protected ensemble ' + params.metadata.name
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-helm-releases
spec:
  policyName: zookeeper-protect-helm-releases
  validationActions: [Deny]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
---
# Deleting a CRD deletes all resources of its kind without admission. A policy for a cluster-scoped object cannot read
# namespaced parameters, so this one also applies when no ensemble exists.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-definition
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [apiextensions.k8s.io]
        apiVersions: ["*"]
        operations: [DELETE]
        scope: "*"
        resources: [customresourcedefinitions]
        resourceNames:
          - zookeeperclusters.zookeeper.quorate.dev
          - zookeeperusers.zookeeper.quorate.dev
          - zookeeperznodes.zookeeper.quorate.dev
          - zookeeperbackups.zookeeper.quorate.dev
          - zookeeperbackupschedules.zookeeper.quorate.dev
          - zookeeperrestores.zookeeper.quorate.dev
  validations:
    - expression: oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true'
      messageExpression: >-
        'deleting this CRD deletes every ' + oldObject.spec.names.kind
        + ' in all namespaces; to delete it anyway, first run: kubectl annotate crd '
        + oldObject.metadata.name + ' --overwrite zookeeper.quorate.dev/allow-deletion=true'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-definition
spec:
  policyName: zookeeper-protect-definition
  validationActions: [Deny]
---
# With force: true, Flux answers an invalid edit by deleting the resource. That request looks like a prune, so it can be
# recognized only if the resource is excluded from pruning.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-from-flux-force
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [zookeeper.quorate.dev]
        apiVersions: ["*"]
        operations: [DELETE]
        scope: "*"
        resources: [zookeeperclusters, zookeeperusers, zookeeperznodes]
  validations:
    - expression: >-
        !request.userInfo.username.endsWith(':kustomize-controller')
        || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true'
        || ![oldObject.?metadata.?annotations.orValue({}), oldObject.?metadata.?labels.orValue({})].exists(entries,
        entries[?'kustomize.toolkit.fluxcd.io/prune'].orValue('').lowerAscii() == 'disabled')
      message: >-
        Flux tried to recreate this resource because an edit was rejected; remove force: true to see the error, or allow the
        deletion with the annotation zookeeper.quorate.dev/allow-deletion=true
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-from-flux-force
spec:
  policyName: zookeeper-protect-from-flux-force
  validationActions: [Deny]
---
# After a migration, a GitOps tool may still apply the old manifests. Their selectors would take the members out of a Service
# or a PodDisruptionBudget, and a later uninstall would delete the objects. kubectl zk adopt finish sets the label. This policy
# exempts no account.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-protect-migrated
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions: [{key: zookeeper.quorate.dev/migrated-to, operator: Exists}]
    resourceRules:
      - {apiGroups: [""], apiVersions: ["*"], operations: [UPDATE, DELETE], resources: [services], scope: "*"}
      - {apiGroups: [policy], apiVersions: ["*"], operations: [UPDATE, DELETE], resources: [poddisruptionbudgets], scope: "*"}
      - {apiGroups: [apps], apiVersions: ["*"], operations: [DELETE], resources: [statefulsets], scope: "*"}
  variables:
    - name: selector
      expression: >-
        request.resource.resource == 'services' ? object.spec.?selector.orValue({})
        : object.spec.?selector.?matchLabels.orValue({})
  validations:
    - expression: >-
        request.operation == 'DELETE' || object.spec.?selector.orValue({}) == oldObject.spec.?selector.orValue({})
        || 'zookeeper.quorate.dev/cluster' in variables.selector && variables.selector.all(key,
        key.startsWith('zookeeper.quorate.dev/') || key + '=' + variables.selector[key] in
        ['app.kubernetes.io/name=zookeeper', 'app.kubernetes.io/managed-by=quorate', 'app.kubernetes.io/component=server'])
      messageExpression: >-
        request.kind.kind + ' ' + oldObject.metadata.name + ' belongs to an ensemble that was migrated to Quorate; remove it from'
        + ' the old manifests. To change its selector anyway, first run: kubectl label ' + request.resource.resource + ' '
        + oldObject.metadata.name + ' -n ' + oldObject.metadata.namespace + ' zookeeper.quorate.dev/migrated-to-'
    # The operator and the garbage collector send a UID precondition. A StatefulSet without the cluster label is a placeholder.
    - expression: >-
        request.operation != 'DELETE' || has(request.options.preconditions) && has(request.options.preconditions.uid)
        || request.resource.resource == 'statefulsets' && (!('zookeeper.quorate.dev/cluster' in oldObject.metadata.labels)
        || request.options.?propagationPolicy.orValue('') == 'Orphan')
        || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('') == 'true'
        || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))
      messageExpression: >-
        request.kind.kind + ' ' + oldObject.metadata.name + ' belongs to an ensemble that was migrated to Quorate; to delete it'
        + ' anyway, first run: kubectl annotate ' + request.resource.resource + ' ' + oldObject.metadata.name + ' -n '
        + oldObject.metadata.namespace + ' --overwrite zookeeper.quorate.dev/allow-deletion=true'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-protect-migrated
spec:
  policyName: zookeeper-protect-migrated
  validationActions: [Deny]
