{{- define "quorate.binding" -}}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ .kind }}
  name: {{ .name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "quorate.serviceAccountName" .root }}
    namespace: {{ .root.Release.Namespace }}
{{- end }}
{{- if .Values.rbac.create }}
{{- $name := include "quorate.fullname" . }}
{{- if .Values.watch.namespaces }}
{{- range .Values.watch.namespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ quote . }}
  labels:
    {{- include "quorate.labels" $ | nindent 4 }}
  {{- include "quorate.annotations" (list $) }}
rules:
  {{- include "quorate.permissions.clusters" $ | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ quote . }}
  labels:
    {{- include "quorate.labels" $ | nindent 4 }}
  {{- include "quorate.annotations" (list $) }}
{{ include "quorate.binding" (dict "kind" "Role" "name" $name "root" $) }}
{{- end }}
{{- else }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
  {{- include "quorate.annotations" (list $) }}
rules:
  {{- include "quorate.permissions.clusters" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
  {{- include "quorate.annotations" (list $) }}
{{ include "quorate.binding" (dict "kind" "ClusterRole" "name" $name "root" .) }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-lease
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
  {{- include "quorate.annotations" (list $) }}
rules:
  {{- include "quorate.permissions.lease" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-lease
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
  {{- include "quorate.annotations" (list $) }}
{{ include "quorate.binding" (dict "kind" "Role" "name" (printf "%s-lease" $name) "root" .) }}
{{- end }}
