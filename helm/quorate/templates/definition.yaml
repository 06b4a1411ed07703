{{- /* The CRDs are templates because Helm never upgrades the files in crds/. */ -}}
{{- if .Values.crds.enabled }}
{{- range $file, $_ := .Files.Glob "files/zookeeper*.zookeeper.quorate.dev.yaml" }}
{{- $definition := $.Files.Get $file | fromYaml }}
{{- $annotations := merge dict ($.Values.crds.annotations | default dict) ($.Values.commonAnnotations | default dict) }}
{{- if $.Values.crds.keep }}
{{- /* Argo CD honors Helm's annotation when it deletes an application, but not when it prunes. */}}
{{- $options := get $annotations "argocd.argoproj.io/sync-options" | nospace | splitList "," }}
{{- $_ := set $annotations "argocd.argoproj.io/sync-options" (prepend $options "Prune=false" | compact | uniq | join ",") }}
{{- $_ := set $annotations "helm.sh/resource-policy" "keep" }}
{{- $_ := set $annotations "kustomize.toolkit.fluxcd.io/prune" "disabled" }}
{{- end }}
{{- $_ := unset $definition.metadata "annotations" }}
{{- with $annotations }}
{{- $_ := set $definition.metadata "annotations" . }}
{{- end }}
{{- $_ := set $definition.metadata "labels" (include "quorate.labels" $ | fromYaml) }}
---
{{ toYaml $definition }}
{{- end }}
{{- end }}
