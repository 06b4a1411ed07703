{{- with .Values.dashboards }}
{{- if .enabled }}
{{- range $path, $_ := $.Files.Glob "files/dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "quorate.fullname" $ }}-dashboard-{{ base $path | trimSuffix ".json" }}
  namespace: {{ default $.Release.Namespace $.Values.dashboards.namespace }}
  labels:
    {{- include "quorate.labelsWith" (list $ (dict $.Values.dashboards.label (toString $.Values.dashboards.labelValue))) | nindent 4 }}
  {{- include "quorate.annotations" (list $ $.Values.dashboards.annotations) }}
data:
  quorate-{{ base $path }}: |-
    {{- $.Files.Get $path | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}
