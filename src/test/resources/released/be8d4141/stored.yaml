apiVersion: v1
items:
- apiVersion: zookeeper.quorate.dev/v1alpha1
  kind: ZookeeperBackup
  metadata:
    creationTimestamp: "2026-12-26T14:54:23Z"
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
      time: "2026-12-26T14:54:23Z"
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
      time: "2026-12-26T14:54:27Z"
    name: first
    namespace: default
    resourceVersion: "633"
    uid: ac3c34dd-7e53-455c-901e-05d2c8f287db
  spec:
    clusterRef:
      name: zk
    storage:
      claimName: backups
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T14:54:27Z"
      message: 7 znodes, read back by ZooKeeper's own code
      observedGeneration: 1
      reason: BackupCompleted
      status: "True"
      type: Ready
    observedGeneration: 1
    sha256: 260115e0132779a7d83e5f7cd8434fc0849242c7574241f5fdec101d174a4c3e
    size: "387"
    taken: "2026-12-26T14:54:26Z"
    znodes: 7
    zxid: 10000000a
- apiVersion: zookeeper.quorate.dev/v1alpha1
  kind: ZookeeperBackupSchedule
  metadata:
    creationTimestamp: "2026-12-26T14:54:28Z"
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
      time: "2026-12-26T14:54:28Z"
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
      time: "2026-12-26T14:54:28Z"
    name: nightly
    namespace: default
    resourceVersion: "637"
    uid: 22b37793-d275-47e1-b385-91ce9516ac40
  spec:
    clusterRef:
      name: zk
    schedule: 0 1 * * *
    storage:
      claimName: backups
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T14:54:28Z"
      message: the first one is still to come
      observedGeneration: 1
      reason: BackupsAsScheduled
      status: "True"
      type: Ready
    next: "2026-12-27T01:00:00Z"
    observedGeneration: 1
- apiVersion: zookeeper.quorate.dev/v1alpha1
  kind: ZookeeperCluster
  metadata:
    creationTimestamp: "2026-12-26T14:53:55Z"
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
      time: "2026-12-26T14:53:55Z"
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
      time: "2026-12-26T14:54:18Z"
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
      time: "2026-12-26T14:53:57Z"
    name: zk
    namespace: default
    resourceVersion: "599"
    uid: e49b3238-b9a4-4c84-a761-8bca05aee708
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
    - about: a client whose rights are taken away can go on for a moment, and give
        them back to itself
      fixedIn: 3.9.7
      id: CVE-2026-100235
    - about: a client that may write below /zookeeper/quota can stop all members for
        good
      fixedIn: 3.9.7
      id: CVE-2026-100300
    - about: a client can use up a member's memory with one small request
      fixedIn: 3.9.7
      id: CVE-2026-100302
    - about: a client that may create nodes can stop all members for good with a very
        deep tree
      fixedIn: 3.9.7
      id: CVE-2026-115448
    blocked: []
    conditions:
    - lastTransitionTime: "2026-12-26T14:54:17Z"
      message: 3 of 3 voters synced, majority is 2, may lose 1
      observedGeneration: 1
      reason: EnsembleReady
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T14:54:16Z"
      message: zk-2 leads a majority; 3 of 3 voters synced, majority is 2, may lose
        1
      observedGeneration: 1
      reason: LeaderElected
      status: "True"
      type: QuorumAvailable
    - lastTransitionTime: "2026-12-26T14:54:17Z"
      message: ""
      observedGeneration: 1
      reason: AsExpected
      status: "False"
      type: Degraded
    - lastTransitionTime: "2026-12-26T14:54:16Z"
      message: ""
      observedGeneration: 1
      reason: MembershipInSync
      status: "True"
      type: MembershipInSync
    - lastTransitionTime: "2026-12-26T14:54:17Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-26T14:53:56Z"
      message: ""
      observedGeneration: 1
      reason: AsExpected
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T14:54:17Z"
      message: ""
      observedGeneration: 1
      reason: AsExpected
      status: "False"
      type: Reconciling
    - lastTransitionTime: "2026-12-26T14:53:56Z"
      message: ""
      observedGeneration: 1
      reason: AsExpected
      status: "False"
      type: Stalled
    - lastTransitionTime: "2026-12-26T14:53:56Z"
      message: it has not been looked at for long enough yet
      observedGeneration: 1
      reason: NotExamined
      status: Unknown
      type: DiagnosisClear
    - lastTransitionTime: "2026-12-26T14:53:56Z"
      message: 'spec.config.minSessionTimeout: sessions of 3800 ms expire during an
        election, which takes up to three seconds; write at least 4000'
      observedGeneration: 1
      reason: SpecWarning
      status: "True"
      type: SpecWarnings
    configurationHistory:
    - revision: 2kksdjpv8v
      time: "2026-12-26T14:53:57Z"
    endpoint: zk-client.default.svc.cluster.local:2181
    formed:
      configVersion: "100000000"
      time: "2026-12-26T14:54:16Z"
    leaderHistory:
    - cause: first leader that was seen
      epoch: 1
      time: "2026-12-26T14:54:16Z"
      to: zk-2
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
      role: Follower
      state: Synced
      version: 3.9.6
    - id: 3
      name: zk-2
      ready: true
      revision: 2kksdjpv8v
      role: Leader
      state: Synced
      version: 3.9.6
    observedGeneration: 1
    operator:
      name: quorate-system/quorate
    problems: []
    quorum:
      configVersion: "100000000"
      leader: zk-2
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
  kind: ZookeeperUser
  metadata:
    creationTimestamp: "2026-12-26T14:54:18Z"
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
      time: "2026-12-26T14:54:18Z"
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
      time: "2026-12-26T14:54:23Z"
    name: orders
    namespace: default
    resourceVersion: "612"
    uid: 3a67cf2a-4133-426d-afd6-b0d0ab344f4e
  spec:
    clusterRef:
      name: zk
    type: Password
  status:
    binding:
      name: orders-zookeeper
    conditions:
    - lastTransitionTime: "2026-12-26T14:54:21Z"
      message: the Secret has all that is needed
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
    creationTimestamp: "2026-12-26T14:54:22Z"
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
      time: "2026-12-26T14:54:22Z"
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
      time: "2026-12-26T14:54:23Z"
    name: orders
    namespace: default
    resourceVersion: "620"
    uid: 982b3e4a-9fe8-4625-a23e-a9e6b526bf0e
  spec:
    clusterRef:
      name: zk
    owner: orders
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T14:54:23Z"
      message: the ConfigMap has all that is needed
      observedGeneration: 1
      reason: ZnodeReady
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T14:54:23Z"
      message: nothing is open to everybody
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
