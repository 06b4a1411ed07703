{{- /* The users that own a znode, except those that need a Kerberos keytab, which only their application has. */}}
{{- $users := list }}
{{- range .Values.znodes }}
{{- $owner := get ($.Values.users | default dict) ((.).owner | default "") }}
{{- if and (kindIs "map" $owner) (not (and (eq (toString $owner.type) "Sasl") ($.Values.spec.sasl).kerberos)) }}
{{- $users = append $users .owner | uniq }}
{{- end }}
{{- end }}
{{- /* If SASL is required, a client that is not a user can connect only with the shared client certificate. */}}
{{- $anybody := or (ne (toString (.Values.spec.sasl).clients) "Required") (eq (toString (.Values.spec.tls).clients) "Required") }}
{{- if and .Values.test.enabled (or $anybody $users) }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "cluster.name" . }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "cluster.labelsWith" (list $ (dict "app.kubernetes.io/name" "zookeeper-test") .Values.test.podLabels (include "cluster.testPod" . | fromYaml)) | nindent 4 }}
  annotations:
    {{- with merge dict (.Values.test.podAnnotations | default dict) (.Values.commonAnnotations | default dict) }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- if include "cluster.isOpenShift" . }}
    openshift.io/required-scc: restricted-v2
    {{- end }}
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- with dig "pod" "imagePullSecrets" list .Values.spec }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with include "cluster.placement" . }}
  {{- . | nindent 2 }}
  {{- end }}
  securityContext:
    {{- include "cluster.securityContext" . | nindent 4 }}
  containers:
    - name: test
      image: {{ include "cluster.testImage" . | quote }}
      imagePullPolicy: IfNotPresent
      command: [/bin/bash, -c]
      args:
        - |
          {{- .Files.Get "files/test.sh" | nindent 10 }}
      env:
        - name: SERVER
          value: {{ include "cluster.name" . }}-client.{{ .Release.Namespace }}.svc:2181
        - name: LOGINS
          value: /logins
        - name: TIMEOUT_SECONDS
          value: {{ .Values.test.timeoutSeconds | quote }}
        - name: ZOO_LOG_DIR
          value: /tmp
        - name: CLIENT_JVMFLAGS
          value: -Xmx64m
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
        {{- toYaml .Values.test.resources | nindent 8 }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
      volumeMounts:
        - name: tmp
          mountPath: /tmp
        {{- if $anybody }}
        - name: anybody
          mountPath: /logins/anybody
          readOnly: true
        {{- end }}
        {{- range $i, $user := $users }}
        - name: user-{{ $i }}
          mountPath: /logins/user-{{ $user }}
          readOnly: true
        {{- end }}
  volumes:
    - name: tmp
      emptyDir: {}
    # The connection details, and a client certificate if the ensemble uses TLS.
    - name: anybody
      projected:
        sources:
          - configMap:
              name: {{ include "cluster.name" . }}-connection
              optional: true
          - secret:
              name: {{ include "cluster.name" . }}-client-tls
              optional: true
    {{- range $i, $user := $users }}
    - name: user-{{ $i }}
      secret:
        secretName: {{ $user }}-zookeeper
        optional: true
    {{- end }}
{{- end }}
