---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    zookeeper.quorate.dev/cluster: "pets"
  name: "pets"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
    blockOwnerDeletion: true
    controller: true
    name: "pets"
    uid: "6f0c1d3e-0000-4000-8000-000000000001"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 3
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: "quorate"
      zookeeper.quorate.dev/cluster: "pets"
      zookeeper.quorate.dev/role: "voter"
  serviceName: "pets-members"
  template:
    metadata:
      annotations:
        zookeeper.quorate.dev/tls: "Dialling"
        zookeeper.quorate.dev/revision: "hqnztvgp48"
        zookeeper.quorate.dev/sync-guard: "true"
        zookeeper.quorate.dev/sync-guard-report: "true"
        zookeeper.quorate.dev/access-rules: "true"
        zookeeper.quorate.dev/version: "3.9.5"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp,logs"
        kubectl.kubernetes.io/default-container: "zookeeper"
      labels:
        app.kubernetes.io/component: "server"
        app.kubernetes.io/managed-by: "quorate"
        app.kubernetes.io/name: "zookeeper"
        zookeeper.quorate.dev/cluster: "pets"
        zookeeper.quorate.dev/role: "voter"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/managed-by: "quorate"
                  zookeeper.quorate.dev/cluster: "pets"
                  zookeeper.quorate.dev/role: "voter"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - "/bin/bash"
        - "/quorate/config/start.sh"
        env:
        - name: "POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "QUORATE_ID_OFFSET"
          value: "1"
        - name: "QUORATE_DOMAIN"
          value: "pets-members.shop.svc.cluster.local"
        - name: "QUORATE_CLIENT_PORT"
          value: "2181"
        - name: "QUORATE_DATA_DIR"
          value: "/data"
        - name: "QUORATE_CONFIG_DIR"
          value: "/quorate/config"
        - name: "QUORATE_MEMBERSHIP_DIR"
          value: "/quorate/membership"
        - name: "QUORATE_SUPERUSER_DIR"
          value: "/quorate/superuser"
        - name: "QUORATE_RUN_DIR"
          value: "/tmp"
        - name: "ZOO_LOG_DIR"
          value: "/logs"
        - name: "JMXDISABLE"
          value: "true"
        - name: "ZK_SERVER_HEAP"
          value: "614"
        - name: "SERVER_JVMFLAGS"
          value: "-Xms614m -XX:+UseG1GC -XX:+ExitOnOutOfMemoryError -XX:HeapDumpPath=/logs\
            \ -XX:+PerfDisableSharedMem -Dfile.encoding=UTF-8 -Djava.security.properties=/quorate/config/java.security\
            \ -Dznode.container.maxNeverUsedIntervalMs=300000"
        - name: "QUORATE_TLS_DIR"
          value: "/quorate/tls"
        - name: "ZOOCFGDIR"
          value: "/tmp/quorate-tools"
        - name: "QUORATE_HISTORY"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.annotations['zookeeper.quorate.dev/history']"
        image: "docker.io/library/zookeeper:3.9.5"
        livenessProbe:
          exec:
            command:
            - "/bin/bash"
            - "/quorate/config/probe-loop.sh"
            - "alive"
          failureThreshold: 2
          periodSeconds: 30
          timeoutSeconds: 30
        name: "zookeeper"
        ports:
        - containerPort: 2181
          name: "client"
          protocol: "TCP"
        - containerPort: 2888
          name: "quorum"
          protocol: "TCP"
        - containerPort: 3888
          name: "election"
          protocol: "TCP"
        - containerPort: 8080
          name: "admin"
          protocol: "TCP"
        - containerPort: 7000
          name: "metrics"
          protocol: "TCP"
        - containerPort: 2281
          name: "client-tls"
          protocol: "TCP"
        readinessProbe:
          exec:
            command:
            - "/bin/bash"
            - "/quorate/config/probe-loop.sh"
            - "ready"
          failureThreshold: 1
          periodSeconds: 2
          timeoutSeconds: 50
        resources:
          limits:
            memory: "1024Mi"
          requests:
            cpu: "200m"
            memory: "1024Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - "/bin/bash"
            - "/quorate/config/probe-loop.sh"
            - "started"
          failureThreshold: 30
          periodSeconds: 1
          timeoutSeconds: 30
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/data"
          name: "data"
        - mountPath: "/quorate/config"
          name: "config"
        - mountPath: "/quorate/membership"
          name: "membership"
        - mountPath: "/quorate/superuser"
          name: "superuser"
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/logs"
          name: "logs"
        - mountPath: "/quorate/tls"
          name: "quorate-tls"
      dnsConfig:
        options:
        - name: "timeout"
          value: "1"
        - name: "attempts"
          value: "5"
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "pets"
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/managed-by: "quorate"
            zookeeper.quorate.dev/cluster: "pets"
            zookeeper.quorate.dev/role: "voter"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - configMap:
          name: "pets-config-m7k4nnstgh"
        name: "config"
      - configMap:
          name: "pets-membership"
        name: "membership"
      - name: "superuser"
        secret:
          items:
          - key: "digest"
            path: "digest"
          secretName: "pets-superuser"
      - emptyDir: {}
        name: "tmp"
      - emptyDir: {}
        name: "logs"
      - name: "quorate-tls"
        secret:
          items:
          - key: "member.pem"
            path: "member.pem"
          - key: "ca.pem"
            path: "ca.pem"
          - key: "clients-ca.pem"
            path: "clients-ca.pem"
          secretName: "pets-tls"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      annotations:
        zookeeper.quorate.dev/created-for: "6f0c1d3e-0000-4000-8000-000000000001 hmtj8bm8p7"
      labels:
        app.kubernetes.io/component: "server"
        app.kubernetes.io/managed-by: "quorate"
        app.kubernetes.io/name: "zookeeper"
        zookeeper.quorate.dev/cluster: "pets"
        zookeeper.quorate.dev/role: "voter"
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "10Gi"
