# sets every field
# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.9.7
  image: registry.example.com/zookeeper@sha256:0000000000000000000000000000000000000000000000000000000000000000
  replicas: 5
  config:
    tickTime: "1000"
    initLimit: "20"
    syncLimit: "5"
    minSessionTimeout: "4000"
    maxSessionTimeout: "40000"
    maxClientCnxns: "200"
    autopurge.snapRetainCount: "5"
    autopurge.purgeInterval: "6"
    snapCount: "50000"
    extendedTypesEnabled: "true"
    serverCnxnFactory: org.apache.zookeeper.server.NettyServerCnxnFactory
    forceSync: "yes"
  jvm:
    heap: 512Mi
    options: [-XX:+UseG1GC, -XX:MaxGCPauseMillis=50, "-Xlog:gc*:file=/logs/gc.log", --add-opens=java.base/java.lang=ALL-UNNAMED]
  logging: {level: WARN, format: JSON, loggers: {org.apache.zookeeper.server.quorum: DEBUG}}
  storage:
    type: Persistent
    data: {size: 20Gi, storageClassName: fast}
    log: {size: 2.5Gi, storageClassName: fast.local}
    retention: {whenDeleted: Retain, whenScaled: Delete}
  clientService:
    type: LoadBalancer
    loadBalancerSourceRanges: [10.0.0.0/8]
    externalTrafficPolicy: Local
    annotations: {service.beta.kubernetes.io/aws-load-balancer-type: nlb}
    labels: {team: storage}
  pod:
    resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 1Gi}}
    nodeSelector: {disk: ssd}
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector: {matchLabels: {zookeeper.quorate.dev/cluster: zk}}
    tolerations: [{key: dedicated, operator: Equal, value: zookeeper, effect: NoSchedule}]
    topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}
    priorityClassName: high
    serviceAccountName: zookeeper
    imagePullSecrets: [{name: registry}]
    securityContext: {runAsUser: 1000, fsGroup: 1000, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
    terminationGracePeriodSeconds: 120
    labels: {app.kubernetes.io/part-of: kafka, team: storage}
    annotations: {sidecar.istio.io/inject: "false"}
    template:
      metadata: {labels: {tier: data}}
      spec:
        dnsConfig: {options: [{name: ndots, value: "2"}]}
        containers:
        - name: zookeeper
          env: [{name: TZ, value: UTC}]
          volumeMounts: [{name: extra, mountPath: /mnt/extra}]
        - {name: exporter, image: example.com/exporter:1, ports: [{containerPort: 9141}]}
        initContainers: [{name: wait, image: example.com/busybox:1, command: [sleep, "1"]}]
        volumes: [{name: extra, emptyDir: {}}]
  rollout: {paused: false, canarySoakSeconds: 0, progressDeadlineSeconds: 600, windows: [{schedule: "0 2 * * 6", duration: 4h, timeZone: Europe/Berlin}], approval: Manual}
  diagnosis: {thresholds: {SlowLogDisk: 50, DiskFilling: 62.5, ContainerRestarted: 0}, performanceProbe: {enabled: true, intervalSeconds: 5}}
  paused: false
