# The official image with its own entrypoint, as in Pinot's chart: ids from 1, a volume for the transaction log, host
# names without the cluster domain, and a probe that needs ruok.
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
    metadata: {labels: {@LABELS@, app.kubernetes.io/managed-by: Helm}}
    spec:
      enableServiceLinks: false
      containers:
        - name: zookeeper
          image: docker.io/library/zookeeper:@RELEASE@
          ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
          readinessProbe: {periodSeconds: 2, timeoutSeconds: 5, exec: {command: [bash, -c, "exec 3<>/dev/tcp/localhost/2181; echo ruok >&3; grep -q imok <&3"]}}
          securityContext: {runAsUser: 1000, runAsGroup: 1000}
          env:
            - {name: ZOO_SERVERS, value: "server.1=@NAME@-0.@NAME@-headless.@NAMESPACE@:2888:3888;2181 server.2=@NAME@-1.@NAME@-headless.@NAMESPACE@:2888:3888;2181 server.3=@NAME@-2.@NAME@-headless.@NAMESPACE@:2888:3888;2181"}
            - {name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr,mntr,ruok"}
            - {name: ZOO_ADMINSERVER_ENABLED, value: "false"}
            - {name: SERVER_JVMFLAGS, value: "@JVM@"}
          command: [/bin/bash, -ec, 'export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground']
          volumeMounts: [{name: data, mountPath: /data}, {name: datalog, mountPath: /datalog}]
