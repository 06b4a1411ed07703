---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "quorate"
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
    helm.sh/chart: "quorate-0.1.0-SNAPSHOT"
  name: "quorate"
  namespace: "quorate-system"
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: "quorate"
      app.kubernetes.io/instance: "quorate"
      app.kubernetes.io/component: "operator"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp"
        kubectl.kubernetes.io/default-container: "quorate"
      labels:
        app.kubernetes.io/component: "operator"
        app.kubernetes.io/instance: "quorate"
        app.kubernetes.io/managed-by: "Helm"
        app.kubernetes.io/name: "quorate"
        app.kubernetes.io/version: "0.1.0-SNAPSHOT"
        helm.sh/chart: "quorate-0.1.0-SNAPSHOT"
    spec:
      automountServiceAccountToken: true
      containers:
      - env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "QUORATE_LEASE_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "QUORATE_NAMESPACES"
          value: "team-a,team-b"
        - name: "QUORATE_LEADER_ELECTION"
          value: "true"
        - name: "QUORATE_LEASE_NAME"
          value: "quorate"
        - name: "QUORATE_LEASE_DURATION"
          value: "15s"
        - name: "QUORATE_LEASE_RENEW_DEADLINE"
          value: "10s"
        - name: "QUORATE_LEASE_RETRY_PERIOD"
          value: "2s"
        - name: "QUORATE_CLUSTER_DOMAIN"
          value: "cluster.local"
        - name: "QUORATE_IMAGE_REPOSITORY"
          value: "docker.io/library/zookeeper"
        - name: "QUORATE_IMAGES"
          value: ""
        - name: "QUORATE_WORKERS"
          value: "10"
        - name: "QUORATE_CONCURRENT_CHANGES"
          value: "3"
        - name: "QUORATE_RESYNC"
          value: "10s"
        - name: "QUORATE_DIAGNOSIS_INTERVAL"
          value: "15s"
        - name: "QUORATE_DIAGNOSIS_THRESHOLDS"
          value: ""
        - name: "QUORATE_MEMBER_LOGS"
          value: "true"
        - name: "QUORATE_RUNBOOKS_URL"
          value: "docs/runbooks"
        - name: "QUORATE_NOTIFY_TYPES"
          value: "Warning"
        - name: "QUORATE_NOTIFY_QUEUE"
          value: "500"
        - name: "QUORATE_NOTIFY_TIMEOUT"
          value: "10s"
        - name: "QUORATE_NOTIFY_ATTEMPTS"
          value: "10"
        - name: "QUORATE_NOTIFY_MAX_AGE"
          value: "1h"
        - name: "QUORATE_PROBE_TIMEOUT"
          value: "2s"
        - name: "QUORATE_API_TIMEOUT"
          value: "10s"
        - name: "QUORATE_SHUTDOWN_TIMEOUT"
          value: "10s"
        - name: "QUORATE_LOG_FORMAT"
          value: "text"
        - name: "QUORATE_LOG_LEVEL"
          value: "info"
        image: "quorate:0.1.0-SNAPSHOT"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 10
          timeoutSeconds: 5
        name: "quorate"
        ports:
        - containerPort: 8080
          name: "http"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "http"
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: "384Mi"
          requests:
            cpu: "50m"
            memory: "160Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 1
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "quorate"
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: "quorate"
            app.kubernetes.io/instance: "quorate"
            app.kubernetes.io/component: "operator"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: "tmp"
