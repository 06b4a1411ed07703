{{- define "quorate.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 52 | trimSuffix "-" }}
{{- end }}

{{- define "quorate.fullname" -}}
{{- if .Values.fullnameOverride }}
{{- .Values.fullnameOverride | trunc 52 | trimSuffix "-" }}
{{- else if contains (include "quorate.name" .) .Release.Name }}
{{- .Release.Name | trunc 52 | trimSuffix "-" }}
{{- else }}
{{- printf "%s-%s" .Release.Name (include "quorate.name" .) | trunc 52 | trimSuffix "-" }}
{{- end }}
{{- end }}

{{- define "quorate.selector" -}}
app.kubernetes.io/name: {{ include "quorate.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: operator
{{- end }}

{{- define "quorate.testPod" -}}
app.kubernetes.io/name: {{ include "quorate.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: test
{{- end }}

{{/* Renders a list of label maps as one, because Flux and Kustomize reject a repeated key. A later map takes precedence. */}}
{{- define "quorate.mergeLabels" -}}
{{- $labels := dict }}
{{- range compact . }}
{{- $labels = mergeOverwrite $labels . }}
{{- end }}
{{- toYaml $labels }}
{{- end }}

{{- define "quorate.labels" -}}
{{- $chart := printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- $defaults := dict "app.kubernetes.io/version" .Chart.AppVersion "app.kubernetes.io/managed-by" .Release.Service "helm.sh/chart" $chart }}
{{- include "quorate.mergeLabels" (list $defaults .Values.commonLabels (include "quorate.selector" . | fromYaml)) }}
{{- end }}

{{/* Argument: a list of the root context and the object's own labels. */}}
{{- define "quorate.labelsWith" -}}
{{- include "quorate.mergeLabels" (list (include "quorate.labels" (first .) | fromYaml) (last .)) }}
{{- end }}

{{- define "quorate.serviceAccountName" -}}
{{- if .Values.serviceAccount.create }}
{{- default (include "quorate.fullname" .) .Values.serviceAccount.name }}
{{- else }}
{{- default "default" .Values.serviceAccount.name }}
{{- end }}
{{- end }}

{{- define "quorate.isOpenShift" -}}
{{- if kindIs "bool" .Values.openshift }}
{{- ternary "true" "" .Values.openshift }}
{{- else if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
{{- true }}
{{- end }}
{{- end }}

{{/* The pod runs as the image's default user. On OpenShift, that id is omitted so that the platform assigns one. */}}
{{- define "quorate.podSecurityContext" -}}
{{- $context := deepCopy (.Values.podSecurityContext | default dict) }}
{{- if include "quorate.isOpenShift" . }}
{{- range list "runAsUser" "runAsGroup" "fsGroup" }}
{{- if eq (get $context . | toString) "65532" }}
{{- $_ := unset $context . }}
{{- end }}
{{- end }}
{{- end }}
{{- toYaml $context }}
{{- end }}

{{/* An anti-affinity or spread rule without a labelSelector would match no pod, so the selector defaults to the operator's pods. */}}
{{- define "quorate.placement" -}}
{{- $placement := pick .Values "affinity" "topologySpreadConstraints" | deepCopy }}
{{- $rules := $placement.topologySpreadConstraints | default list }}
{{- with ($placement.affinity).podAntiAffinity }}
{{- $rules = concat $rules (.requiredDuringSchedulingIgnoredDuringExecution | default list) }}
{{- range .preferredDuringSchedulingIgnoredDuringExecution }}
{{- $rules = append $rules (.podAffinityTerm | default dict) }}
{{- end }}
{{- end }}
{{- range $rules }}
{{- if kindIs "invalid" .labelSelector }}
{{- $_ := set . "labelSelector" (dict "matchLabels" (include "quorate.selector" $ | fromYaml)) }}
{{- end }}
{{- end }}
{{- toYaml $placement }}
{{- end }}

{{/* global.imageRegistry replaces a registry that is part of image.repository. */}}
{{- define "quorate.image" -}}
{{- $repository := .Values.image.repository }}
{{- if .Values.image.registry }}
{{- $repository = printf "%s/%s" .Values.image.registry $repository }}
{{- else if (.Values.global).imageRegistry }}
{{- $path := regexReplaceAll "^(localhost|[^/]*[.:][^/]*)/" $repository "" }}
{{- $registry := trimSuffix "/" .Values.global.imageRegistry }}
{{- if not (hasPrefix (printf "%s/" $registry) $repository) }}
{{- $repository = printf "%s/%s" $registry $path }}
{{- end }}
{{- end }}
{{- if .Values.image.digest }}
{{- printf "%s@%s" $repository .Values.image.digest }}
{{- else }}
{{- printf "%s:%s" $repository (default .Chart.AppVersion .Values.image.tag) }}
{{- end }}
{{- end }}

{{/* Parent charts write a global pull Secret either as a name or as {name: …}. */}}
{{- define "quorate.imagePullSecrets" -}}
{{- $secrets := .Values.imagePullSecrets | default list }}
{{- range (.Values.global).imagePullSecrets }}
{{- $secrets = append $secrets (kindIs "string" . | ternary (dict "name" .) .) }}
{{- end }}
{{- uniq $secrets | toYaml }}
{{- end }}

{{/* Renders metadata.annotations unless it is empty. Argument: a list of the root context and, optionally, the object's annotations. */}}
{{- define "quorate.annotations" -}}
{{- with merge dict (rest . | first | default dict) ((first .).Values.commonAnnotations | default dict) }}
  annotations:
    {{- toYaml . | nindent 4 }}
{{- end }}
{{- end }}

{{/* Helm parses numbers as floats, and would render a million as 1e+06. */}}
{{- define "quorate.thresholds" -}}
{{- $thresholds := list }}
{{- range $rule, $number := .Values.diagnosis.thresholds }}
{{- $thresholds = append $thresholds (printf "%s=%s" $rule (trimSuffix ".000000" (printf "%f" (float64 $number)))) }}
{{- end }}
{{- join "," $thresholds }}
{{- end }}

{{- define "quorate.images" -}}
{{- $images := list }}
{{- range $version, $image := .Values.zookeeper.images }}
{{- $images = append $images (printf "%s=%s" $version $image) }}
{{- end }}
{{- join "," $images }}
{{- end }}

{{/* Mount path of the webhook token. A directory is mounted so that the file is updated when the Secret changes. */}}
{{- define "quorate.tokenFolder" -}}
/etc/quorate/notify
{{- end }}
