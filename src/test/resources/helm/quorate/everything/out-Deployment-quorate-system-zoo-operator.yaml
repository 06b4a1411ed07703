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
    team: "storage"
  name: "zoo-operator"
  namespace: "quorate-system"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "quorate"
      app.kubernetes.io/instance: "quorate"
      app.kubernetes.io/component: "operator"
  strategy:
    type: "Recreate"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp"
        example.com/scrape: "true"
        kubectl.kubernetes.io/default-container: "quorate"
      labels:
        app.kubernetes.io/component: "operator"
        app.kubernetes.io/instance: "quorate"
        app.kubernetes.io/managed-by: "Helm"
        app.kubernetes.io/name: "quorate"
        app.kubernetes.io/version: "0.1.0-SNAPSHOT"
        helm.sh/chart: "quorate-0.1.0-SNAPSHOT"
        team: "storage"
        tier: "control"
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: "disk"
                operator: "In"
                values:
                - "ssd"
            weight: 1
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
          value: ""
        - name: "QUORATE_LEADER_ELECTION"
          value: "true"
        - name: "QUORATE_LEASE_NAME"
          value: "zoo-operator"
        - name: "QUORATE_LEASE_DURATION"
          value: "20s"
        - name: "QUORATE_LEASE_RENEW_DEADLINE"
          value: "15s"
        - name: "QUORATE_LEASE_RETRY_PERIOD"
          value: "3s"
        - name: "QUORATE_CLUSTER_DOMAIN"
          value: "k8s.example.com"
        - name: "QUORATE_LASTING_POD_NAMES"
          value: "true"
        - name: "QUORATE_IMAGE_REPOSITORY"
          value: "registry.example.com/zookeeper"
        - name: "QUORATE_IMAGES"
          value: "3.9.5=registry.example.com/zookeeper:3.9.5-patched"
        - name: "QUORATE_WORKERS"
          value: "40"
        - name: "QUORATE_CONCURRENT_CHANGES"
          value: "3"
        - name: "QUORATE_RESYNC"
          value: "30s"
        - name: "QUORATE_DIAGNOSIS_INTERVAL"
          value: "30s"
        - name: "QUORATE_DIAGNOSIS_THRESHOLDS"
          value: "SlowLogDisk=12.500000,TooManyNodes=2000000"
        - name: "QUORATE_MEMBER_LOGS"
          value: "false"
        - name: "QUORATE_RUNBOOKS_URL"
          value: "https://git.example.com/quorate/docs/runbooks/"
        - name: "QUORATE_NOTIFY_URL"
          value: "https://hooks.example.com/quorate?cluster=west"
        - name: "QUORATE_NOTIFY_TOKEN_FILE"
          value: "/etc/quorate/notify/token"
        - name: "QUORATE_NOTIFY_TYPES"
          value: "All"
        - name: "QUORATE_NOTIFY_QUEUE"
          value: "50"
        - name: "QUORATE_NOTIFY_TIMEOUT"
          value: "5s"
        - name: "QUORATE_NOTIFY_ATTEMPTS"
          value: "3"
        - name: "QUORATE_NOTIFY_MAX_AGE"
          value: "10m"
        - name: "QUORATE_PROBE_TIMEOUT"
          value: "2s"
        - name: "QUORATE_API_TIMEOUT"
          value: "10s"
        - name: "QUORATE_SHUTDOWN_TIMEOUT"
          value: "10s"
        - name: "QUORATE_LOG_FORMAT"
          value: "json"
        - name: "QUORATE_LOG_LEVEL"
          value: "debug"
        - name: "JDK_JAVA_OPTIONS"
          value: "-XX:+UseSerialGC -Xss256k"
        - name: "TZ"
          value: "UTC"
        envFrom:
        - configMapRef:
            name: "proxy"
            optional: true
        image: "registry.example.com/quorate@sha256:0000000000000000000000000000000000000000000000000000000000000000"
        imagePullPolicy: "Always"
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
            memory: "512Mi"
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
        - mountPath: "/etc/quorate/notify"
          name: "notify-token"
          readOnly: true
        - mountPath: "/etc/trust"
          name: "trust"
          readOnly: true
      - image: "example.com/proxy:1"
        name: "proxy"
      enableServiceLinks: false
      hostUsers: false
      imagePullSecrets:
      - name: "mirror"
      nodeSelector:
        kubernetes.io/os: "linux"
      priorityClassName: "system-cluster-critical"
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 1000660000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "zoo-operator"
      terminationGracePeriodSeconds: 60
      tolerations:
      - key: "dedicated"
        operator: "Exists"
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: "operator"
            app.kubernetes.io/instance: "quorate"
            app.kubernetes.io/name: "quorate"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - emptyDir:
          sizeLimit: "64Mi"
        name: "tmp"
      - name: "notify-token"
        secret:
          items:
          - key: "bearer"
            path: "token"
          secretName: "hooks"
      - configMap:
          name: "trust"
        name: "trust"
