{{- if .Values.warnings }}
{{- $labels := dict "app.kubernetes.io/name" .Chart.Name "app.kubernetes.io/instance" .Release.Name "app.kubernetes.io/managed-by" .Release.Service }}
{{- $labels := mergeOverwrite $labels .Values.commonLabels }}
{{- range $about := list "config" "annotations" }}
{{- $name := printf "%s-%s" $.Release.Name $about }}
{{- range $.Files.Get (printf "files/zookeeper-%s.yaml" $about) | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- $_ := set $object.metadata "name" $name }}
{{- $_ := set $object.metadata "labels" $labels }}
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
