# Like Pulsar's chart: user 10000, PVCs named after the release, and a static server list from the environment, without client ports.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: @NAME@, labels: {app.kubernetes.io/managed-by: Helm}}
spec:
  serviceName: @NAME@-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {@LABELS@}}
  volumeClaimTemplates:
    - {metadata: {name: @NAME@-data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  template:
    metadata: {labels: {@LABELS@, app.kubernetes.io/managed-by: Helm}}
    spec:
      enableServiceLinks: false
      containers:
        - name: @NAME@-zookeeper
          image: docker.io/library/zookeeper:@RELEASE@
          ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
          readinessProbe: {periodSeconds: 2, timeoutSeconds: 5, exec: {command: [bash, -c, "exec 3<>/dev/tcp/localhost/2181; echo ruok >&3; grep -q imok <&3"]}}
          securityContext: {runAsUser: 10000, runAsGroup: 0}
          env: [{name: SERVER_JVMFLAGS, value: "@JVM@ -Djute.maxbuffer=10485760"}]
          command:
            - /bin/bash
            - -ec
            - |
              data=/pulsar/data/zookeeper
              mkdir -p $data
              echo $((${HOSTNAME##*-} + 1)) >$data/myid
              {
                printf '%s\n' dataDir=$data clientPort=2181 tickTime=2000 initLimit=10 syncLimit=5 admin.enableServer=false '4lw.commands.whitelist=*'
                env | sed -n 's/^PULSAR_PREFIX_//p'
                for n in 0 1 2; do echo "server.$((n + 1))=@NAME@-$n.@DOMAIN@:2888:3888"; done
              } >/tmp/zoo.cfg
              SERVER_JVMFLAGS="$SERVER_JVMFLAGS $OPTS" exec zkServer.sh start-foreground /tmp/zoo.cfg
          volumeMounts: [{name: @NAME@-data, mountPath: /pulsar/data}]
