{{- if .Values.aggregateClusterRoles }}
{{- $labels := dict "app.kubernetes.io/name" .Chart.Name "app.kubernetes.io/instance" .Release.Name "app.kubernetes.io/managed-by" .Release.Service }}
{{- $labels := mergeOverwrite $labels .Values.commonLabels }}
{{- range .Files.Get "files/roles.yaml" | splitList "\n---\n" }}
{{- $role := fromYaml . }}
{{- $_ := set $role.metadata "name" (trimPrefix "quorate" $role.metadata.name | printf "%s%s" $.Release.Name) }}
{{- $_ := set $role.metadata "labels" (merge $role.metadata.labels $labels) }}
{{- with $.Values.commonAnnotations }}
{{- $_ := set $role.metadata "annotations" . }}
{{- end }}
---
{{ toYaml $role }}
{{- end }}
{{- end }}
