{{- range $value, $limit := dict "users" 63 "znodes" 63 "backups" 50 }}
{{- range $name, $_ := get $.Values $value | default dict }}
{{- if or (gt (len $name) $limit) (not (regexMatch `^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$` $name)) }}
{{- fail (printf "%s: %q is not a valid name; rename it with at most %d lowercase letters, digits, dashes and dots, and start and end with a letter or digit" $value $name $limit) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $kind, $resources := dict "ZookeeperUser" .Values.users "ZookeeperZnode" .Values.znodes "ZookeeperBackupSchedule" .Values.backups }}
{{- range $name, $spec := $resources }}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: {{ $kind }}
metadata:
  name: {{ quote $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "cluster.labels" $ | nindent 4 }}
  {{- include "cluster.annotations" (list $) }}
spec:
  clusterRef:
    name: {{ include "cluster.name" $ }}
  {{- with $spec }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
{{- end }}
