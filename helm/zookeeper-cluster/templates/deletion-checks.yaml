{{- /*
Helm continues after a rejected deletion, but stops at a hook that it cannot create. The operator's admission policies reject these
ConfigMaps while the ensemble is protected. Otherwise Helm creates and deletes them, without any effect.
*/}}
{{- define "cluster.deletionCheck" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "cluster.name" .root }}-{{ .hook }}-check
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "cluster.labels" .root | nindent 4 }}
    zookeeper.quorate.dev/deletion-check: {{ quote .ensemble }}
  annotations:
    {{- with .root.Values.commonAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    helm.sh/hook: {{ .hook }}
    # Runs before the hooks of a parent chart, which may delete objects.
    helm.sh/hook-weight: "-1000"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data:
  resources: {{ join " " .resources | quote }}
{{- end }}

{{- if and .Release.IsUpgrade (regexMatch `^v?4\.(0|1\.0)\b` .Capabilities.HelmVersion.Version) }}
{{- fail (printf "Helm %s deletes a resource whose apiVersion changes in an upgrade, and could delete this ensemble; nothing was changed; use Helm 3, or Helm 4.1.1 or later" .Capabilities.HelmVersion.Version) }}
{{- end }}

{{- $name := include "cluster.name" . }}
{{- if include "cluster.checksUninstall" . }}
{{- include "cluster.deletionCheck" (dict "root" . "ensemble" $name "hook" "pre-delete" "resources" (list (printf "zkc/%s" $name))) }}
{{- end }}

{{- /* An upgrade that cannot delete an object still succeeds, so a user that was removed from the values would stay valid. */}}
{{- if and .Release.IsUpgrade (include "cluster.hasHooks" .) }}
{{- $dropped := list }}

{{- /* A new name replaces the ensemble with an empty one. In a parent chart, other ensembles of the release may be meant to stay. */}}
{{- $current := $name }}
{{- if and .Chart.IsRoot (not (lookup "zookeeper.quorate.dev/v1beta1" "ZookeeperCluster" .Release.Namespace $name)) }}
{{- range (lookup "zookeeper.quorate.dev/v1beta1" "ZookeeperCluster" .Release.Namespace "").items }}
{{- $annotations := .metadata.annotations | default dict }}
{{- if and (eq (get $annotations "meta.helm.sh/release-name") $.Release.Name) (ne (get $annotations "helm.sh/resource-policy") "keep") }}
{{- $current = .metadata.name }}
{{- $dropped = append $dropped . }}
{{- end }}
{{- end }}
{{- end }}

{{- range $kind, $wanted := dict "ZookeeperUser" .Values.users "ZookeeperZnode" .Values.znodes "ZookeeperBackupSchedule" .Values.backups }}
{{- if $.Capabilities.APIVersions.Has (printf "zookeeper.quorate.dev/v1beta1/%s" $kind) }}
{{- range (lookup "zookeeper.quorate.dev/v1beta1" $kind $.Release.Namespace "").items }}
{{- if and (eq .spec.clusterRef.name $name) (not (hasKey ($wanted | default dict) .metadata.name)) }}
{{- $dropped = append $dropped . }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if not .Values.networkPolicy.enabled }}
{{- $dropped = append $dropped (lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace $name) | compact }}
{{- end }}

{{- $extra := list }}
{{- range .Values.extraObjects }}
{{- $object := tpl (toYaml .) $ | fromYaml }}
{{- $extra = append $extra (printf "%v/%v" $object.kind ($object.metadata).name | lower) }}
{{- end }}

{{- $kept := list }}
{{- $protected := list }}
{{- range $dropped }}
{{- $resource := printf "%s/%s" (lower .kind) .metadata.name }}
{{- $annotations := .metadata.annotations | default dict }}
{{- $fromThisChart := get (.metadata.labels | default dict) "helm.sh/chart" | hasPrefix (printf "%s-" $.Chart.Name) }}
{{- $wasExtra := eq (get $annotations "zookeeper.quorate.dev/deletion-check") $name }}
{{- $inThisRelease := eq (get $annotations "meta.helm.sh/release-name") $.Release.Name }}
{{- if and (or $fromThisChart $wasExtra) $inThisRelease (not (has $resource $extra)) (not .metadata.deletionTimestamp) }}
{{- if eq (get $annotations "helm.sh/resource-policy") "keep" }}
{{- $kept = append $kept $resource }}
{{- else if ne (get $annotations "zookeeper.quorate.dev/allow-deletion") "true" }}
{{- $protected = append $protected $resource }}
{{- end }}
{{- end }}
{{- end }}
{{- with join " " $kept }}
{{- fail (printf "the values no longer contain %s, but Helm does not delete objects that were installed with keep: true; first run: kubectl annotate %s -n %s --overwrite zookeeper.quorate.dev/allow-deletion=true && kubectl delete %s -n %s" . . $.Release.Namespace . $.Release.Namespace) }}
{{- end }}
{{- with $protected }}
{{- include "cluster.deletionCheck" (dict "root" $ "ensemble" $current "hook" "pre-upgrade" "resources" .) }}
{{- end }}
{{- end }}
