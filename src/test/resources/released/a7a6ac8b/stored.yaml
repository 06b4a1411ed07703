apiVersion: v1
items:
- apiVersion: zookeeper.quorate.dev/v1alpha1
  kind: ZookeeperBackup
  metadata:
    creationTimestamp: "2027-01-04T19:04:24Z"
    generation: 1
    managedFields:
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:clusterRef:
            f:name: {}
          f:storage:
            f:claimName: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-04T19:04:24Z"
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:observedGeneration: {}
          f:sha256: {}
          f:size: {}
          f:taken: {}
          f:znodes: {}
          f:zxid: {}
      manager: quorate
      operation: Apply
      subresource: status
      time: "2027-01-04T19:04:30Z"
    name: first
    namespace: default
    resourceVersion: "615"
    uid: 86966af6-29f1-4748-a03c-4ee3a623722c
  spec:
    clusterRef:
      name: zk
    storage:
      claimName: backups
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T19:04:30Z"
      message: 7 znodes, verified by reading the backup back
      observedGeneration: 1
      reason: BackupCompleted
      status: "True"
      type: Ready
    observedGeneration: 1
    sha256: c2febf84eb16b88f1b05ab80e7355a18156e7454cd11713524977f9784142900
    size: "425"
    taken: "2027-01-04T19:04:29Z"
    znodes: 7
    zxid: 10000000a
- apiVersion: zookeeper.quorate.dev/v1alpha1
  kind: ZookeeperBackupSchedule
  metadata:
    creationTimestamp: "2027-01-04T19:04:30Z"
    generation: 1
    managedFields:
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:clusterRef:
            f:name: {}
          f:schedule: {}
          f:storage:
            f:claimName: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-04T19:04:30Z"
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:next: {}
          f:observedGeneration: {}
      manager: quorate
      operation: Apply
      subresource: status
      time: "2027-01-04T19:04:30Z"
    name: nightly
    namespace: default
    resourceVersion: "619"
    uid: e8149ab8-4c4f-4e1f-a295-d00022e6085a
  spec:
    clusterRef:
      name: zk
    schedule: 0 1 * * *
    storage:
      claimName: backups
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T19:04:30Z"
      message: no backup has completed yet
      observedGeneration: 1
      reason: BackupsAsScheduled
      status: "True"
      type: Ready
    next: "2027-01-05T01:00:00Z"
    observedGeneration: 1
- apiVersion: zookeeper.quorate.dev/v1alpha1
  kind: ZookeeperCluster
  metadata:
    creationTimestamp: "2027-01-04T19:04:07Z"
    generation: 1
    managedFields:
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:config:
            f:maxClientCnxns: {}
            f:tickTime: {}
          f:jvm:
            f:heap: {}
            f:options: {}
          f:pod:
            f:labels:
              f:team: {}
            f:resources:
              f:limits:
                f:memory: {}
              f:requests:
                f:cpu: {}
                f:memory: {}
          f:replicas: {}
          f:storage:
            f:data:
              f:size: {}
          f:version: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-04T19:04:07Z"
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:advisories: {}
          f:blocked: {}
          f:conditions:
            k:{"type":"Degraded"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"DiagnosisClear"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MembershipInSync"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Paused"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"QuorumAvailable"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"SpecWarnings"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Stalled"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"UpToDate"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:configurationHistory: {}
          f:endpoint: {}
          f:estimates:
            f:memberJoinSeconds: {}
            f:memberRestartSeconds: {}
            f:rollingRestartSeconds: {}
            f:source: {}
            f:writePauseMillis: {}
          f:formed:
            f:configVersion: {}
            f:time: {}
          f:leaderHistory: {}
          f:members:
            k:{"name":"zk-0"}:
              .: {}
              f:id: {}
              f:name: {}
              f:ready: {}
              f:revision: {}
              f:role: {}
              f:state: {}
              f:version: {}
            k:{"name":"zk-1"}:
              .: {}
              f:id: {}
              f:name: {}
              f:ready: {}
              f:revision: {}
              f:role: {}
              f:state: {}
              f:version: {}
            k:{"name":"zk-2"}:
              .: {}
              f:id: {}
              f:name: {}
              f:ready: {}
              f:revision: {}
              f:role: {}
              f:state: {}
              f:version: {}
          f:observedGeneration: {}
          f:problems: {}
          f:quorum:
            f:configVersion: {}
            f:leader: {}
            f:majority: {}
            f:mayLose: {}
            f:summary: {}
            f:synced: {}
            f:voters: {}
          f:ready: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:rollout:
            f:revision: {}
            f:total: {}
            f:updated: {}
          f:selector: {}
          f:version: {}
      manager: quorate
      operation: Apply
      subresource: status
      time: "2027-01-04T19:04:19Z"
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:operator:
            .: {}
            f:name: {}
      manager: quorate
      operation: Update
      subresource: status
      time: "2027-01-04T19:04:09Z"
    name: zk
    namespace: default
    resourceVersion: "580"
    uid: 373eedfa-5a1d-4671-9178-6e1cf2bbe4a4
  spec:
    config:
      maxClientCnxns: "200"
      tickTime: "1900"
    jvm:
      heap: 96Mi
      options:
      - -XX:TieredStopAtLevel=1
    pod:
      labels:
        team: storage
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 50m
          memory: 256Mi
    replicas: 3
    storage:
      data:
        size: 1Gi
      type: Persistent
    version: 3.9.6
  status:
    advisories:
    - about: a client whose ACL permissions are revoked keeps them briefly and can
        grant them to itself again
      fixedIn: 3.9.7
      id: CVE-2026-100235
    - about: a client with write access under /zookeeper/quota can stop all members
        permanently
      fixedIn: 3.9.7
      id: CVE-2026-100300
    - about: a client can exhaust a member's memory with one small request
      fixedIn: 3.9.7
      id: CVE-2026-100302
    - about: a client that can create znodes can stop all members permanently with
        a very deep tree
      fixedIn: 3.9.7
      id: CVE-2026-115448
    blocked: []
    conditions:
    - lastTransitionTime: "2027-01-04T19:04:19Z"
      message: 3 of 3 voters synced, majority is 2, may lose 1
      observedGeneration: 1
      reason: EnsembleReady
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T19:04:18Z"
      message: zk-1 is the leader; 3 of 3 voters synced, majority is 2, may lose 1
      observedGeneration: 1
      reason: LeaderElected
      status: "True"
      type: QuorumAvailable
    - lastTransitionTime: "2027-01-04T19:04:08Z"
      message: ""
      observedGeneration: 1
      reason: AsExpected
      status: "False"
      type: Degraded
    - lastTransitionTime: "2027-01-04T19:04:18Z"
      message: ""
      observedGeneration: 1
      reason: MembershipInSync
      status: "True"
      type: MembershipInSync
    - lastTransitionTime: "2027-01-04T19:04:19Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-04T19:04:08Z"
      message: ""
      observedGeneration: 1
      reason: AsExpected
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T19:04:19Z"
      message: ""
      observedGeneration: 1
      reason: AsExpected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2027-01-04T19:04:08Z"
      message: ""
      observedGeneration: 1
      reason: AsExpected
      status: "False"
      type: Stalled
    - lastTransitionTime: "2027-01-04T19:04:08Z"
      message: the operator has not collected enough samples
      observedGeneration: 1
      reason: NotExamined
      status: Unknown
      type: DiagnosisClear
    - lastTransitionTime: "2027-01-04T19:04:08Z"
      message: 'spec.config.minSessionTimeout: sessions with a timeout of 3800 ms
        can expire during a leader election, which takes up to three seconds; use
        at least 4000'
      observedGeneration: 1
      reason: SpecWarning
      status: "True"
      type: SpecWarnings
    configurationHistory:
    - revision: 2kksdjpv8v
      time: "2027-01-04T19:04:09Z"
    endpoint: zk-client.default.svc.cluster.local:2181
    estimates:
      memberJoinSeconds: 6
      memberRestartSeconds: 6
      rollingRestartSeconds: 42
      source: Measured
      writePauseMillis: 600
    formed:
      configVersion: "100000000"
      time: "2027-01-04T19:04:18Z"
    leaderHistory:
    - cause: first leader that was seen
      epoch: 1
      time: "2027-01-04T19:04:18Z"
      to: zk-1
    members:
    - id: 1
      name: zk-0
      ready: true
      revision: 2kksdjpv8v
      role: Follower
      state: Synced
      version: 3.9.6
    - id: 2
      name: zk-1
      ready: true
      revision: 2kksdjpv8v
      role: Leader
      state: Synced
      version: 3.9.6
    - id: 3
      name: zk-2
      ready: true
      revision: 2kksdjpv8v
      role: Follower
      state: Synced
      version: 3.9.6
    observedGeneration: 1
    operator:
      name: quorate-system/quorate
    problems: []
    quorum:
      configVersion: "100000000"
      leader: zk-1
      majority: 2
      mayLose: 1
      summary: 3/3, may lose 1
      synced: 3
      voters: 3
    ready: 3/3
    readyReplicas: 3
    replicas: 3
    rollout:
      revision: 2kksdjpv8v
      total: 3
      updated: 3
    selector: app.kubernetes.io/managed-by=quorate,zookeeper.quorate.dev/cluster=zk,zookeeper.quorate.dev/role=voter
    version: 3.9.6
- apiVersion: zookeeper.quorate.dev/v1alpha1
  kind: ZookeeperRestore
  metadata:
    creationTimestamp: "2027-01-04T19:04:30Z"
    generation: 1
    managedFields:
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:check:
            f:memoryMebibytes: {}
          f:clusterRef:
            f:name: {}
          f:mode: {}
          f:storage:
            f:claimName: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-04T19:04:30Z"
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:dataTime: {}
          f:observedGeneration: {}
      manager: quorate
      operation: Apply
      subresource: status
      time: "2027-01-04T19:04:34Z"
    name: check
    namespace: default
    resourceVersion: "644"
    uid: 1cfcbc76-5ee4-480d-9640-a8d3323c3f8e
  spec:
    check:
      memoryMebibytes: 384
    clusterRef:
      name: zk
    mode: Check
    storage:
      claimName: backups
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T19:04:34Z"
      message: the check loaded 7 znodes of default/zk (UID 373eedfa-5a1d-4671-9178-6e1cf2bbe4a4)
        up to zxid 0x10000000a in 0 s, and it verified 1 of 1 backups and log segments
      observedGeneration: 1
      reason: DataRestorable
      status: "True"
      type: Ready
    dataTime: "2027-01-04T19:04:29Z"
    observedGeneration: 1
- apiVersion: zookeeper.quorate.dev/v1alpha1
  kind: ZookeeperUser
  metadata:
    creationTimestamp: "2027-01-04T19:04:19Z"
    generation: 1
    managedFields:
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:clusterRef:
            f:name: {}
          f:type: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-04T19:04:19Z"
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:binding:
            f:name: {}
          f:conditions:
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:identity: {}
          f:observedGeneration: {}
          f:secretName: {}
      manager: quorate
      operation: Apply
      subresource: status
      time: "2027-01-04T19:04:24Z"
    name: orders
    namespace: default
    resourceVersion: "593"
    uid: 629a47c8-70d5-40f9-8823-ae366aa8170a
  spec:
    clusterRef:
      name: zk
    type: Password
  status:
    binding:
      name: orders-zookeeper
    conditions:
    - lastTransitionTime: "2027-01-04T19:04:22Z"
      message: the Secret contains the credentials and the connection details
      observedGeneration: 1
      reason: UserReady
      status: "True"
      type: Ready
    identity: digest:orders.default
    observedGeneration: 1
    secretName: orders-zookeeper
- apiVersion: zookeeper.quorate.dev/v1alpha1
  kind: ZookeeperZnode
  metadata:
    creationTimestamp: "2027-01-04T19:04:23Z"
    generation: 1
    managedFields:
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:clusterRef:
            f:name: {}
          f:owner: {}
      manager: kubectl
      operation: Apply
      time: "2027-01-04T19:04:23Z"
    - apiVersion: zookeeper.quorate.dev/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Protected"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:configMapName: {}
          f:observedGeneration: {}
          f:path: {}
      manager: quorate
      operation: Apply
      subresource: status
      time: "2027-01-04T19:04:25Z"
    name: orders
    namespace: default
    resourceVersion: "601"
    uid: 84581c98-7cc8-4e91-9298-85a3481389ef
  spec:
    clusterRef:
      name: zk
    owner: orders
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T19:04:24Z"
      message: the znode exists, and the ConfigMap contains the connection details
      observedGeneration: 1
      reason: ZnodeReady
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T19:04:25Z"
      message: at the last check, the path had no children, and its ACL granted nothing
        to world:anyone; znodes that clients have created since then may be open
      observedGeneration: 1
      reason: AsExpected
      status: "True"
      type: Protected
    configMapName: orders-zookeeper
    observedGeneration: 1
    path: /default/orders
kind: List
metadata:
  resourceVersion: ""
