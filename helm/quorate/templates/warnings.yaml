{{- if .Values.crds.warnings }}
{{- range $about := list "config" "annotations" }}
{{- $name := printf "%s-%s" (include "quorate.fullname" $) $about }}
{{- range $.Files.Get (printf "files/zookeeper-%s.yaml" $about) | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- $_ := set $object.metadata "name" $name }}
{{- $_ := set $object.metadata "labels" (include "quorate.labels" $ | fromYaml) }}
{{- with $.Values.commonAnnotations }}
{{- $_ := set $object.metadata "annotations" . }}
{{- end }}
{{- if $object.spec.policyName }}
{{- $_ := set $object.spec "policyName" $name }}
{{- end }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
{{- end }}
