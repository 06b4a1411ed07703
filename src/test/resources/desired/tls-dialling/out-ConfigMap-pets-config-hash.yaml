---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    reloader.stakater.com/ignore: "true"
  labels:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    zookeeper.quorate.dev/cluster: "pets"
  name: "pets-config-m7k4nnstgh"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
    blockOwnerDeletion: true
    controller: true
    name: "pets"
    uid: "6f0c1d3e-0000-4000-8000-000000000001"
data:
  extension.jar.base64: "stub"
  java.security: |
    networkaddress.cache.negative.ttl=0
    networkaddress.cache.ttl=5
  logback.xml: |
    <?xml version="1.0" encoding="UTF-8"?>
    <configuration>
      <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <charset>UTF-8</charset>
          <pattern>%date{"yyyy-MM-dd'T'HH:mm:ss.SSS'Z'",UTC} %-5level [%thread] %logger{0} - %msg%n</pattern>
        </encoder>
      </appender>
      <logger name="org.apache.zookeeper.server.NIOServerCnxn" level="WARN"/>
      <logger name="org.apache.zookeeper.server.NettyServerCnxn" level="WARN"/>
      <appender name="snapshots" class="ch.qos.logback.core.FileAppender">
        <file>${QUORATE_RUN_DIR:-/tmp}/quorate-unreadable-snapshots</file>
        <append>false</append>
        <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
          <level>WARN</level>
        </filter>
        <encoder>
          <pattern>%msg: %ex{0}</pattern>
        </encoder>
      </appender>
      <logger name="org.apache.zookeeper.server.persistence.FileSnap">
        <appender-ref ref="snapshots"/>
      </logger>
      <root level="INFO">
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
  probe.sh: |
    # probe.sh
  start.sh: |
    # start.sh
  zoo.cfg: |
    4lw.commands.whitelist=conf, hash, isro, mntr, ruok, srvr
    DigestAuthenticationProvider.digestAlg=SHA1
    DigestAuthenticationProvider.enabled=true
    admin.enableServer=true
    admin.restore.enabled=false
    admin.serverPort=8080
    admin.snapshot.enabled=false
    authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider
    autopurge.purgeInterval=1
    autopurge.snapRetainCount=3
    client.certReload=true
    client.portUnification=true
    clientTcpKeepAlive=true
    connectToLearnerMasterLimit=5
    db.autocreate=false
    electionPortBindRetry=0
    fastleader.minNotificationInterval=50
    fips-mode=true
    forceSync=yes
    initLimit=10
    jute.maxbuffer.extrasize=67108864
    jvm.pause.monitor=true
    leader.closeSocketAsync=true
    leader.maxTimeToWaitForEpoch=2000
    leaderConnectDelayDuringRetryMs=100
    learner.closeSocketAsync=true
    maxClientCnxns=0
    metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
    metricsProvider.exportJvmInfo=true
    metricsProvider.httpPort=7000
    portUnification=true
    reconfigEnabled=true
    secureClientPort=2281
    serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
    skipACL=no
    snapshot.trust.empty=false
    ssl.ciphersuites=TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
    ssl.clientAuth=want
    ssl.enabledProtocols=TLSv1.3,TLSv1.2
    ssl.quorum.ciphersuites=TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
    ssl.quorum.clientHostnameVerification=false
    ssl.quorum.enabledProtocols=TLSv1.3,TLSv1.2
    sslQuorum=true
    sslQuorumReloadCertFiles=true
    standaloneEnabled=false
    syncLimit=5
    tcpKeepAlive=true
    tickTime=2000
immutable: true
