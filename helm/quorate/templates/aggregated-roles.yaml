{{- if and .Values.rbac.create .Values.rbac.aggregateClusterRoles (or .Values.crds.enabled (not .Values.watch.namespaces)) }}
{{- range .Files.Get "files/roles.yaml" | splitList "\n---\n" }}
{{- $role := fromYaml . }}
{{- $_ := set $role.metadata "name" (trimPrefix "quorate" $role.metadata.name | printf "%s%s" (include "quorate.fullname" $)) }}
{{- $_ := set $role.metadata "labels" (include "quorate.labels" $ | fromYaml | merge $role.metadata.labels) }}
{{- with $.Values.commonAnnotations }}
{{- $_ := set $role.metadata "annotations" . }}
{{- end }}
---
{{ toYaml $role }}
{{- end }}
{{- end }}
