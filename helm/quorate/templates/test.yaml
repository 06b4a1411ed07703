{{- if and .Values.test.enabled .Values.metrics.service.enabled .Values.replicas }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "quorate.fullname" . }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $defaults := dict "app.kubernetes.io/managed-by" .Release.Service }}
    {{- $selected := include "quorate.testPod" . | fromYaml }}
    {{- include "quorate.mergeLabels" (list $defaults .Values.commonLabels .Values.test.podLabels $selected) | nindent 4 }}
  annotations:
    {{- with merge dict (.Values.test.podAnnotations | default dict) (.Values.commonAnnotations | default dict) }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- with include "quorate.imagePullSecrets" . | fromYamlArray }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with (.Values.affinity).nodeAffinity }}
  affinity:
    nodeAffinity:
      {{- toYaml . | nindent 6 }}
  {{- end }}
  {{- with .Values.runtimeClassName }}
  runtimeClassName: {{ . }}
  {{- end }}
  securityContext:
    {{- include "quorate.podSecurityContext" . | nindent 4 }}
  containers:
    - name: test
      image: {{ default (include "quorate.image" .) .Values.test.image | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: [/bin/bash, -c]
      args:
        - |
          {{- .Files.Get "files/test.sh" | nindent 10 }}
      env:
        - name: SERVICE
          value: {{ include "quorate.fullname" . }}-metrics.{{ .Release.Namespace }}.svc
        - name: PORT
          value: "8080"
        - name: TIMEOUT_SECONDS
          value: {{ .Values.test.timeoutSeconds | quote }}
      # For admission policies that require probes. They always pass, and start late, because most tests have ended by then.
      readinessProbe:
        exec:
          command: [/bin/bash, -c, "true"]
        initialDelaySeconds: 60
        periodSeconds: 300
        timeoutSeconds: 30
      livenessProbe:
        exec:
          command: [/bin/bash, -c, "true"]
        initialDelaySeconds: 120
        periodSeconds: 300
        timeoutSeconds: 30
        failureThreshold: 1000
      resources:
        {{- /* The value is missing after an upgrade with --reuse-values. */}}
        {{- $default := dict "requests" (dict "cpu" "10m" "memory" "16Mi") "limits" (dict "memory" "64Mi") }}
        {{- .Values.test.resources | default $default | toYaml | nindent 8 }}
      securityContext:
        {{- toYaml .Values.securityContext | nindent 8 }}
{{- end }}
