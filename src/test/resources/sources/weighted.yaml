# Like Altinity's manifests for ClickHouse: the command writes zoo.cfg and the JVM options, and server.1 is a quorum on its own.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: @NAME@}
spec:
  serviceName: @NAME@-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {@LABELS@}}
  volumeClaimTemplates:
    - {metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  template:
    metadata: {labels: {@LABELS@}}
    spec:
      enableServiceLinks: false
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
        - name: server
          image: docker.io/library/zookeeper:@RELEASE@
          ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
          command:
            - bash
            - -c
            - |
              echo $((${HOSTNAME##*-} + 1)) >/store/myid
              printf '%s\n' 'dataDir=/store' 'clientPort=2181' 'tickTime=2000' 'initLimit=30' 'syncLimit=5' 'admin.enableServer=false' \
                '4lw.commands.whitelist=*' group.1=1:2:3 weight.1=10 weight.2=1 weight.3=1 >/conf/zoo.cfg
              for n in 0 1 2; do echo "server.$((n + 1))=@NAME@-$n.@DOMAIN@:2888:3888" >>/conf/zoo.cfg; done
              export SERVER_JVMFLAGS="@JVM@ -Djute.maxbuffer=8388608"
              zkServer.sh start-foreground
          volumeMounts: [{name: disk, mountPath: /store}]
