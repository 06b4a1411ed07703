# What TrainingApiServer returns, by the last segments of the request's path. Other lists are empty.
zookeeperclusters/zk: &cluster
  apiVersion: zookeeper.quorate.dev/v1beta1
  kind: ZookeeperCluster
  metadata:
    name: zk
    namespace: default
    generation: 1
    creationTimestamp: &time "2026-01-01T00:00:00Z"
    managedFields: &written [{manager: quorate, operation: Update, time: *time, fieldsV1: {"f:spec": {}}}]
  spec:
    replicas: 3
    jvm: {heap: 1Gi}
    pod: {resources: &resources {requests: {cpu: 100m, memory: 2Gi}}}
    storage: {type: Persistent, data: {size: 1Gi}}
  status:
    observedGeneration: 1
    version: 3.9.6
    endpoint: zk-client:2181
    operator: {name: quorate-system/quorate}
    advisories: [{id: CVE-0, about: an example, fixedIn: 3.9.7}]
    conditions:
      - {type: Ready, status: "True", reason: EnsembleReady, message: "", observedGeneration: 1, lastTransitionTime: *time}
      - {type: QuorumAvailable, status: "True", reason: LeaderElected, message: "", observedGeneration: 1, lastTransitionTime: *time}
      - {type: DiagnosisClear, status: "True", reason: NoProblemFound, message: "", observedGeneration: 1, lastTransitionTime: *time}
    configurationHistory: [{revision: a, time: *time}]
    leaderHistory: [{epoch: 1, to: zk-0, cause: an example, time: *time}]
    members: [{id: 1, name: zk-0, ready: true, revision: a, role: Leader, state: Synced, version: 3.9.6}]
    quorum: {leader: zk-0, majority: 1, mayLose: 0, summary: 1/1, synced: 1, voters: 1}
    rollout: {revision: a, total: 1, updated: 1}
zookeeperclusters: {items: [*cluster]}
pods/zk-0: &pod
  apiVersion: v1
  kind: Pod
  metadata: {name: zk-0, namespace: default, creationTimestamp: *time, ownerReferences: [{name: zk}], managedFields: *written}
  spec:
    affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: {labelSelector: {}}}]}}
    securityContext: {seccompProfile: {}}
    tolerations: [{}]
    topologySpreadConstraints: [{}]
    volumes: [{configMap: {}, emptyDir: {}, secret: {}, persistentVolumeClaim: {}, projected: {sources: [{}]}}]
    containers:
      - name: zookeeper
        env: [{valueFrom: {fieldRef: {}}}]
        ports: [{containerPort: 2181}]
        readinessProbe: {exec: {}, tcpSocket: {port: 2181}}
        resources: *resources
        securityContext: {capabilities: {}}
        volumeMounts: [{}]
  status:
    phase: Running
    podIP: 127.0.0.1
    conditions: [{type: Ready, status: "True"}]
    containerStatuses: [{name: zookeeper, ready: true, restartCount: 0, state: {running: {}}}]
pods: {metadata: {resourceVersion: "1"}, items: [*pod]}
persistentvolumeclaims:
  items: [{metadata: {name: data-zk-0}, spec: {resources: {}}, status: {capacity: {storage: 1Gi}}}]
leases/quorate:
  apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {name: quorate, namespace: quorate-system, managedFields: [{manager: quorate, operation: Update, time: "@NOW@"}]}
  spec: {holderIdentity: quorate, leaseDurationSeconds: 15, renewTime: "2026-01-01T00:00:00.000000Z"}
