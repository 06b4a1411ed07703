# Like Bitnami's chart with auth.client, auth.quorum, tls.client and tls.quorum, and the user's own JKS stores. The start script
# writes the JAAS file and zoo.cfg from variables. TLS is on port 3181, and no peer has to present a certificate.
apiVersion: v1
kind: Secret
metadata: {name: @NAME@-auth}
stringData: {CLIENT_PASSWORD: '@PASSWORD@', QUORUM_PASSWORD: between-servers, STORE_PASSWORD: '@STORE_PASSWORD@'}
---
apiVersion: v1
kind: Secret
metadata: {name: @NAME@-stores}
data: {@STORES@}
---
apiVersion: v1
kind: Service
metadata: {name: @NAME@, labels: {app.kubernetes.io/managed-by: Helm}}
spec:
  selector: {@LABELS@}
  ports: [{name: tcp-client, port: 2181, targetPort: client}, {name: tcp-client-tls, port: 3181, targetPort: client-tls}]
---
apiVersion: v1
kind: Service
metadata: {name: @NAME@-headless, labels: {app.kubernetes.io/managed-by: Helm}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {@LABELS@}
  ports:
    - {name: tcp-client, port: 2181, targetPort: client}
    - {name: tcp-client-tls, port: 3181, targetPort: client-tls}
    - {name: tcp-follower, port: 2888, targetPort: follower}
    - {name: tcp-election, port: 3888, targetPort: election}
---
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
  template:
    metadata: {labels: {@LABELS@, app.kubernetes.io/managed-by: Helm}}
    spec:
      enableServiceLinks: false
      containers:
        - name: zookeeper
          image: docker.io/library/zookeeper:@RELEASE@
          ports:
            - {name: client, containerPort: 2181}
            - {name: client-tls, containerPort: 3181}
            - {name: follower, containerPort: 2888}
            - {name: election, containerPort: 3888}
          readinessProbe: {periodSeconds: 2, timeoutSeconds: 5, exec: {command: [bash, -c, "exec 3<>/dev/tcp/localhost/2181; echo ruok >&3; grep -q imok <&3"]}}
          securityContext: {runAsUser: 1001, runAsGroup: 1001}
          resources: {requests: {memory: 256Mi}, limits: {memory: 512Mi}}
          env:
            - {name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr, mntr, ruok"}
            - {name: ZOO_ENABLE_AUTH, value: "yes"}
            - {name: SERVER_JVMFLAGS, value: "@JVM@ -XX:+UseSerialGC"}
            - {name: ZOO_SERVER_PASSWORDS, valueFrom: {secretKeyRef: {name: @NAME@-auth, key: CLIENT_PASSWORD}}}
            - {name: ZOO_QUORUM_PASSWORD, valueFrom: {secretKeyRef: {name: @NAME@-auth, key: QUORUM_PASSWORD}}}
            - {name: ZOO_STORE_PASSWORD, valueFrom: {secretKeyRef: {name: @NAME@-auth, key: STORE_PASSWORD}}}
          command:
            - /bin/bash
            - -ec
            - |
              data=/bitnami/zookeeper/data
              mkdir -p $data
              [[ -e $data/myid ]] || echo $((${HOSTNAME##*-} + 1)) >$data/myid
              section() { printf '%s {\n  org.apache.zookeeper.server.auth.DigestLoginModule required\n  %s;\n};\n' "$@"; }
              {
                section Server "user_kafka=\"$ZOO_SERVER_PASSWORDS\" user_Solr_Admin=\"not-$ZOO_SERVER_PASSWORDS\""
                section QuorumLearner "username=\"peer\" password=\"$ZOO_QUORUM_PASSWORD\""
                section QuorumServer "user_peer=\"$ZOO_QUORUM_PASSWORD\""
              } >/tmp/zoo_jaas.conf
              {
                printf '%s\n' dataDir=$data clientPort=2181 tickTime=2000 initLimit=10 syncLimit=5 admin.enableServer=false
                echo "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
                [[ $ZOO_RECONFIG_ENABLED != yes ]] || echo reconfigEnabled=true
                for n in 0 1 2; do echo "server.$((n + 1))=@NAME@-$n.@DOMAIN@:2888:3888;2181"; done
                printf '%s\n' authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider requireClientAuthScheme=sasl
                printf 'quorum.auth.%s=true\n' enableSasl learnerRequireSasl serverRequireSasl
                printf '%s\n' client.secure=true secureClientPort=3181 sslQuorum=true serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
                for prefix in ssl ssl.quorum; do
                  echo "$prefix.clientAuth=none"
                  for store in keyStore trustStore; do
                    printf '%s\n' "$prefix.$store.location=/certs/$prefix.$store.jks" "$prefix.$store.password=$ZOO_STORE_PASSWORD"
                  done
                done
              } >/tmp/zoo.cfg
              export JVMFLAGS=-Djava.security.auth.login.config=/tmp/zoo_jaas.conf
              exec zkServer.sh start-foreground /tmp/zoo.cfg
          volumeMounts: [{name: data, mountPath: /bitnami/zookeeper}, {name: stores, mountPath: /certs}]
      volumes: [{name: stores, secret: {secretName: @NAME@-stores}}]
      securityContext: {fsGroup: 1001}
