{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "quorate.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
  {{- include "quorate.annotations" (list $ .Values.serviceAccount.annotations) }}
automountServiceAccountToken: false
{{- end }}
