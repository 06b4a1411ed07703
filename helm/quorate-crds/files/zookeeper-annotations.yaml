# Generated from the operator's own rules. To refresh it:
# dev/generate (for this test alone: ./mvnw -q test -Dtest=ConfigWarningPolicyTest -Dquorate.refresh=true)
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: zookeeper-annotations
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups:
      - zookeeper.quorate.dev
      apiVersions:
      - "*"
      operations:
      - CREATE
      - UPDATE
      resources:
      - zookeeperclusters
  variables:
  - name: all
    expression: "has(object.metadata.annotations) ? object.metadata.annotations : {}"
  - name: before
    expression: "oldObject != null && has(oldObject.metadata.annotations) ? oldObject.metadata.annotations : {}"
  - name: written
    expression: "variables.all.filter(k, !(k in variables.before) || variables.before[k] != variables.all[k])"
  validations:
  - expression: "!('zookeeper.quorate.dev/plan' in variables.written) || variables.all['zookeeper.quorate.dev/plan'] in ['true', 'false']"
    messageExpression: "'metadata.annotations.zookeeper.quorate.dev/plan: ' + (variables.all['zookeeper.quorate.dev/plan'].matches('^[ -~]{0,60}$') ? '\"' + variables.all['zookeeper.quorate.dev/plan'] + '\"' : 'this value') + ' is not \"true\" or \"false\"; use \"true\" to review and approve changes before they are applied, or remove the annotation'"
  - expression: "!('zookeeper.quorate.dev/restart-at' in variables.written) || variables.all['zookeeper.quorate.dev/restart-at'].matches('^[!-~]{1,64}$')"
    messageExpression: "'metadata.annotations.zookeeper.quorate.dev/restart-at: ' + (variables.all['zookeeper.quorate.dev/restart-at'].matches('^[ -~]{0,60}$') ? '\"' + variables.all['zookeeper.quorate.dev/restart-at'] + '\"' : 'this value') + ' is not 1 to 64 printable ASCII characters without spaces; use the current time, such as 2026-01-31T12:00:00Z'"
  - expression: "!('zookeeper.quorate.dev/renew-authorities' in variables.written) || variables.all['zookeeper.quorate.dev/renew-authorities'].matches(r'(?i)^\\s*[+-]?[0-9]{4,10}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9]([.][0-9]{0,9})?)?(Z|[+-][0-9]{1,2}(:?[0-9]{2}(:?[0-9]{2})?)?)\\s*$')"
    messageExpression: "'metadata.annotations.zookeeper.quorate.dev/renew-authorities: ' + (variables.all['zookeeper.quorate.dev/renew-authorities'].matches('^[ -~]{0,60}$') ? '\"' + variables.all['zookeeper.quorate.dev/renew-authorities'] + '\"' : 'this value') + ' is not a timestamp with a time zone; use a value such as 2026-01-31T12:00:00Z'"
  - expression: "!('zookeeper.quorate.dev/recover-from' in variables.written) || variables.all['zookeeper.quorate.dev/recover-from'].matches('^[ -~]{0,100}$') && ['-0', '-1', '-2', '-3', '-4', '-5', '-6', '-7', '-8'].exists(n, variables.all['zookeeper.quorate.dev/recover-from'].trim().split(' ', 2)[0] == object.metadata.name + n)"
    messageExpression: "'metadata.annotations.zookeeper.quorate.dev/recover-from: ' + (variables.all['zookeeper.quorate.dev/recover-from'].matches('^[ -~]{0,60}$') ? '\"' + variables.all['zookeeper.quorate.dev/recover-from'] + '\"' : 'this value') + ' does not start with the name of a voter\\'s pod; use a value such as ' + object.metadata.name + '-0. To recover from the same pod again, append a space and the current time'"
  - expression: "!('zookeeper.quorate.dev/restore' in variables.written) || !('zookeeper.quorate.dev/recover-from' in variables.all)"
    messageExpression: "'metadata.annotations.zookeeper.quorate.dev/restore: cannot be combined with the annotation zookeeper.quorate.dev/recover-from; remove the older annotation'"
  - expression: "!('zookeeper.quorate.dev/restore' in variables.written) || variables.all['zookeeper.quorate.dev/restore'].size() <= 100 && variables.all['zookeeper.quorate.dev/restore'].trim().split(' ', 2)[0].matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
    messageExpression: "'metadata.annotations.zookeeper.quorate.dev/restore: ' + (variables.all['zookeeper.quorate.dev/restore'].matches('^[ -~]{0,60}$') ? '\"' + variables.all['zookeeper.quorate.dev/restore'] + '\"' : 'this value') + ' does not start with a valid backup name; use a value such as nightly-20261220-0100. To restore the same backup again, append a space and the current time'"
  - expression: "!('zookeeper.quorate.dev/restore' in variables.written) || has(object.spec.restoreFrom)"
    messageExpression: "'metadata.annotations.zookeeper.quorate.dev/restore: requires spec.restoreFrom.storage; set that field to the location of the backup, or remove the annotation if the restore has finished'"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: zookeeper-annotations
spec:
  policyName: zookeeper-annotations
  validationActions: [Deny]
