# The rules that many production clusters have. They apply to namespaces with the label example.com/strict.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: strict-label}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {example.com/strict: "true"}}
    resourceRules:
      - apiGroups: ["", apps, policy, networking.k8s.io, zookeeper.quorate.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: ["*"]
        scope: Namespaced
    excludeResourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [events, bindings]}
  matchConditions:
    # Kubernetes creates these two in every namespace.
    - {name: not-built-in, expression: "!(request.name in ['default', 'kube-root-ca.crt'])"}
    - {name: not-deleted, expression: "!has(object.metadata.deletionTimestamp)"}
  validations:
    - {expression: "has(object.metadata.labels) && 'team' in object.metadata.labels", message: the label team is required}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: strict-containers}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {example.com/strict: "true"}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  variables:
    - {name: all, expression: "object.spec.containers + object.spec.?initContainers.orValue([])"}
  validations:
    - expression: object.spec.containers.all(c, has(c.readinessProbe) && has(c.livenessProbe))
      message: readiness and liveness probes are required
    - expression: >-
        variables.all.all(c, ['cpu', 'memory'].all(name,
        name in c.?resources.?requests.orValue({}) && name in c.?resources.?limits.orValue({})))
      message: requests and limits for CPU and memory are required
    - expression: variables.all.all(c, c.?securityContext.?readOnlyRootFilesystem.orValue(false))
      message: a read-only root file system is required
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: strict-selectors}
spec:
  paramKind: {apiVersion: v1, kind: Service}
  matchConstraints:
    namespaceSelector: {matchLabels: {example.com/strict: "true"}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [services]}]
  validations:
    - expression: params.metadata.name == object.metadata.name || params.spec.selector != object.spec.selector
      message: another Service has the same selector
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: strict-label}
spec: {policyName: strict-label, validationActions: [Deny]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: strict-containers}
spec: {policyName: strict-containers, validationActions: [Deny]}
---
# The policy is evaluated once for each Service of the namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: strict-selectors}
spec:
  policyName: strict-selectors
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
  validationActions: [Deny]
