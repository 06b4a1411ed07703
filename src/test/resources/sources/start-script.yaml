# Like HelmForge's chart: the official image, started by a script from a ConfigMap that replaces the variable ZOO_CFG_EXTRA.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: @NAME@, labels: {app.kubernetes.io/managed-by: Helm}}
spec:
  serviceName: @NAME@-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {@LABELS@}}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
    - {metadata: {name: datalog}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  template:
    metadata: {labels: {@LABELS@}}
    spec:
      enableServiceLinks: false
      securityContext: {fsGroup: 1000}
      containers:
        - name: zookeeper
          image: docker.io/library/zookeeper:@RELEASE@
          ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
          readinessProbe: {periodSeconds: 2, tcpSocket: {port: client}}
          securityContext: {runAsUser: 1000, runAsGroup: 1000}
          command: [/bin/bash, /scripts/start.sh]
          volumeMounts: [{name: data, mountPath: /data}, {name: datalog, mountPath: /datalog}, {name: scripts, mountPath: /scripts}]
      volumes: [{name: scripts, configMap: {name: @NAME@-scripts}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: @NAME@-scripts}
data:
  extra.cfg: admin.enableServer=false
  start.sh: |
    export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) ZOO_4LW_COMMANDS_WHITELIST=srvr,conf,mntr SERVER_JVMFLAGS="@JVM@"
    export ZOO_SERVERS=$(for n in 0 1 2; do echo "server.$((n + 1))=@NAME@-$n.@DOMAIN@:2888:3888;2181"; done)
    export ZOO_CFG_EXTRA=$(cat /scripts/extra.cfg)
    exec /docker-entrypoint.sh zkServer.sh start-foreground
