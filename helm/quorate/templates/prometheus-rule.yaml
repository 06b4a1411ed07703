{{- with .Values.metrics.prometheusRule }}
{{- if .enabled }}
{{- $rules := $.Files.Get "files/records.yaml" | fromYamlArray }}
{{- $runbooks := trimSuffix "/" $.Values.diagnosis.runbooksUrl }}
{{- $fixed := $.Files.Get "files/alerts.yaml" | replace "OPERATOR_NAMESPACE" $.Release.Namespace | fromYamlArray }}
{{- /* ZookeeperQuorumUnknown reads the state of ZookeeperNoQuorum, so it must come later. */}}
{{- $alerts := concat ($.Files.Get "files/problems.yaml" | fromYamlArray) $fixed }}
{{- range $alerts }}
{{- if not (has .alert $.Values.metrics.prometheusRule.excludeRules) }}
{{- $_ := set .annotations "runbook_url" (printf "%s/%s" $runbooks .annotations.runbook_url) }}
{{- $rules = append $rules . }}
{{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "quorate.fullname" $ }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "quorate.labelsWith" (list $ .labels) | nindent 4 }}
  {{- include "quorate.annotations" (list $) }}
spec:
  groups:
    - name: quorate
      interval: 15s
      rules:
        {{- toYaml $rules | nindent 8 }}
{{- end }}
{{- end }}
