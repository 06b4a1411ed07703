apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: {{ include "cluster.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "cluster.labels" . | nindent 4 }}
  {{- include "cluster.annotations" (list $ .Values.annotations) }}
spec:
  {{- $spec := deepCopy .Values.spec }}
  {{- with ($spec.networkPolicy).clients }}
  {{- if $.Values.test.enabled }}
  {{- $test := dict "podSelector" (dict "matchLabels" (include "cluster.testPod" $ | fromYaml)) }}
  {{- $_ := set $spec.networkPolicy "clients" (append . $test) }}
  {{- end }}
  {{- end }}
  {{- toYaml $spec | nindent 2 }}
