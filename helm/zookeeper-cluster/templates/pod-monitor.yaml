{{- with .Values.podMonitor }}
{{- if .enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "cluster.name" $ }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "cluster.labelsWith" (list $ .labels) | nindent 4 }}
  {{- include "cluster.annotations" (list $) }}
spec:
  selector:
    matchLabels:
      {{- include "cluster.members" $ | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      {{- include "cluster.scraping" . | nindent 6 }}
      relabelings:
        {{- include "cluster.relabelings" . | nindent 8 }}
    # For spec.tls.metrics: Required. These members must be scraped by DNS name, not by IP address.
    - port: metrics-tls
      {{- include "cluster.scraping" . | nindent 6 }}
      scheme: https
      tlsConfig:
        {{- if .checkCertificates }}
        ca:
          secret:
            name: {{ include "cluster.name" $ }}-client-tls
            key: ca.crt
        {{- else }}
        insecureSkipVerify: true
        {{- end }}
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_name]
          regex: (.+)
          replacement: $1.{{ include "cluster.name" $ }}-members.{{ $.Release.Namespace }}.svc:7000
          targetLabel: __address__
        {{- include "cluster.relabelings" . | nindent 8 }}
{{- end }}
{{- end }}

{{- define "cluster.relabelings" -}}
- sourceLabels: [__meta_kubernetes_pod_label_zookeeper_quorate_dev_cluster]
  targetLabel: ensemble
{{- with .relabelings }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "cluster.scraping" -}}
path: /metrics
interval: {{ .interval }}
scrapeTimeout: {{ .scrapeTimeout }}
{{- with .metricRelabelings }}
metricRelabelings:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
