{{- range .Values.extraObjects }}
{{- $text := tpl (toYaml .) $ }}
{{- $object := fromYaml $text }}
{{- $own := ($object.metadata).annotations | default dict }}
{{- $added := dict }}
{{- if $.Values.keep }}
{{- $added = include "cluster.keep" $own | fromYaml }}
{{- end }}
{{- /* In another namespace, the admission policies cannot see that the ensemble may be deleted. The hook decides instead. */}}
{{- if and (has $object.kind (list "ZookeeperUser" "ZookeeperZnode")) (include "cluster.checksUninstall" $) }}
{{- $_ := set $added "zookeeper.quorate.dev/deletion-check" (include "cluster.name" $) }}
{{- end }}
---
{{- if and $added $object.metadata }}
{{- $_ := set $object.metadata "annotations" (merge $added $own) }}
{{ toYaml $object }}
{{- else }}
{{ $text }}
{{- end }}
{{- end }}
