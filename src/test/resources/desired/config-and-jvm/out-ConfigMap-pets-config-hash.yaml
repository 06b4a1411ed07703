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
  name: "pets-config-brw47rtmmt"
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
    autopurge.purgeInterval=1
    autopurge.snapRetainCount=3
    clientTcpKeepAlive=true
    connectToLearnerMasterLimit=5
    db.autocreate=false
    electionPortBindRetry=0
    extendedTypesEnabled=true
    fastleader.minNotificationInterval=50
    forceSync=yes
    initLimit=60
    jute.maxbuffer.extrasize=67108864
    jvm.pause.monitor=true
    leader.maxTimeToWaitForEpoch=2000
    leaderConnectDelayDuringRetryMs=100
    maxClientCnxns=0
    maxCnxns=2000
    metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
    metricsProvider.exportJvmInfo=true
    metricsProvider.httpPort=7000
    reconfigEnabled=true
    serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
    skipACL=no
    snapCount=50000
    snapshot.trust.empty=false
    standaloneEnabled=false
    syncLimit=5
    tcpKeepAlive=true
    tickTime=3000
immutable: true
