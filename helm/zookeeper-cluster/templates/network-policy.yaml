{{- if .Values.networkPolicy.enabled }}
{{- /* An empty selector would match all namespaces, and pod labels are no protection: any user who creates a pod can set them. */}}
{{- $operator := deepCopy .Values.networkPolicy.operator }}
{{- $selector := $operator.namespaceSelector }}
{{- if and (kindIs "map" $selector) (not ($selector).matchLabels) (not ($selector).matchExpressions) }}
{{- $namespaces := list (.Values.networkPolicy.operatorNamespace | default "quorate-system") .Release.Namespace }}
{{- /* An upgrade must not lock out the operator that manages the ensemble. Its name in status is <namespace>/<lease>. */}}
{{- if .Release.IsUpgrade }}
{{- $ensemble := lookup "zookeeper.quorate.dev/v1beta1" "ZookeeperCluster" .Release.Namespace (include "cluster.name" .) }}
{{- with dig "status" "operator" "name" "" $ensemble | regexFind "^[a-z0-9]([-a-z0-9]*[a-z0-9])?/" }}
{{- $namespaces = append $namespaces (trimSuffix "/" .) }}
{{- end }}
{{- end }}
{{- $term := dict "key" "kubernetes.io/metadata.name" "operator" "In" "values" (uniq $namespaces) }}
{{- $_ := set $operator "namespaceSelector" (dict "matchExpressions" (list $term)) }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "cluster.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "cluster.labels" . | nindent 4 }}
  {{- include "cluster.annotations" (list $) }}
spec:
  podSelector:
    matchLabels:
      {{- include "cluster.members" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    # Other members, and the pods that take backups or archive the transaction log.
    - from:
        - podSelector:
            matchLabels:
              {{- include "cluster.members" . | nindent 14 }}
        - podSelector:
            matchLabels:
              zookeeper.quorate.dev/backup-of: {{ include "cluster.name" . }}
        {{- with .Values.networkPolicy.members }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - port: 2181
        - port: 2281
        - port: 2888
        - port: 3888
    - from:
        - {{- toYaml $operator | nindent 10 }}
      ports:
        - port: 2181
        - port: 2281
        - port: 3888
        - port: 8080
    - from:
        {{- if .Values.networkPolicy.clients }}
        {{- toYaml .Values.networkPolicy.clients | nindent 8 }}
        {{- if .Values.test.enabled }}
        - podSelector:
            matchLabels:
              {{- include "cluster.testPod" . | nindent 14 }}
        {{- end }}
        {{- else }}
        - podSelector: {}
        {{- range dig "applications" "namespaces" list .Values.spec }}
        - namespaceSelector: {{ if eq . "*" }}{}{{ else }}{matchLabels: {kubernetes.io/metadata.name: {{ quote . }}}}{{ end }}
        {{- end }}
        {{- end }}
      ports:
        {{- range list 2181 2281 (int (.Values.spec.adopt).tlsClientPort) | compact | uniq }}
        - port: {{ . }}
        {{- end }}
    {{- with .Values.networkPolicy.monitoring }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - port: 7000
    {{- end }}
{{- end }}
