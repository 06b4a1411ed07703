# Like Bitnami's chart: user 1001, data in a subdirectory of the volume, and a static server list that is rewritten at every start.
# A single server runs standalone. The probe also succeeds without a quorum, and the heap is larger than the memory limit.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: @NAME@, labels: {app.kubernetes.io/managed-by: Helm}}
spec:
  serviceName: @NAME@-headless
  replicas: @REPLICAS@
  podManagementPolicy: Parallel
  selector: {matchLabels: {@LABELS@}}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  template:
    metadata: {labels: {@LABELS@, app.kubernetes.io/managed-by: Helm}}
    spec:
      enableServiceLinks: false
      containers:
        - name: zookeeper
          image: docker.io/library/zookeeper:@RELEASE@
          ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
          readinessProbe: {periodSeconds: 2, timeoutSeconds: 5, exec: {command: [bash, -c, "exec 3<>/dev/tcp/localhost/2181; echo ruok >&3; grep -q imok <&3"]}}
          securityContext: {runAsUser: 1001, runAsGroup: 1001}
          resources: {requests: {memory: 256Mi}, limits: {memory: 384Mi}}
          env:
            - {name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr, mntr, ruok"}
            - {name: SERVER_JVMFLAGS, value: "@JVM@ -Xmx400m"}
          command:
            - /bin/bash
            - -ec
            - |
              data=/bitnami/zookeeper/data
              mkdir -p $data
              [[ -e $data/myid ]] || echo $((${HOSTNAME##*-} + 1)) >$data/myid
              {
                printf '%s\n' dataDir=$data clientPort=2181 tickTime=2000 initLimit=10 syncLimit=5 admin.enableServer=false
                echo "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
                [[ $ZOO_RECONFIG_ENABLED != yes ]] || echo reconfigEnabled=true
                for n in $(seq 0 $((@REPLICAS@ - 1))); do ((@REPLICAS@ == 1)) || echo "server.$((n + 1))=@NAME@-$n.@DOMAIN@:2888:3888;2181"; done
              } >/tmp/zoo.cfg
              exec zkServer.sh start-foreground /tmp/zoo.cfg
          volumeMounts: [{name: data, mountPath: /bitnami/zookeeper}]
      securityContext: {fsGroup: 1001}
---
apiVersion: v1
kind: Service
metadata: {name: @NAME@-metrics, labels: {app.kubernetes.io/component: metrics}}
spec: {selector: {@LABELS@}, ports: [{name: http-metrics, port: 9141, targetPort: metrics}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: @NAME@}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@}}
  policyTypes: [Ingress, Egress]
  egress: [{}]
  ingress:
    - ports: [{port: 2181}]
    - ports: [{port: 2888}, {port: 3888}]
      from: [{podSelector: {matchLabels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@}}}]
