{{- range $kind, $resources := dict "ZookeeperUser" .Values.users "ZookeeperZnode" .Values.znodes "ZookeeperBackupSchedule" .Values.backups }}
{{- range $name, $spec := $resources }}
---
apiVersion: zookeeper.quorate.dev/v1alpha1
kind: {{ $kind }}
metadata:
  name: {{ $name }}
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
