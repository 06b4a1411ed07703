# Made from the rules of the diagnosis.
- alert: ZookeeperNoQuorum
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="NoQuorum"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: NoQuorum.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has no quorum: there is no leader, and writes fail"
    description: "Clients are disconnected and can neither read nor write. Their sessions go on once there is a leader again. Bring back a majority of the voters; the evidence says what stops each of them. Do not delete any volume. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperDivergingViews
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="DivergingViews"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: DivergingViews.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has members that disagree about the leader or the membership"
    description: "Clients may see different data, depending on the member that they use. Find the member that disagrees with the majority, check that no other server has its id, and restart it. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperOneFailureFromOutage
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="OneFailureFromOutage"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: OneFailureFromOutage.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble cannot lose another voter without an outage"
    description: "If one more voter fails, writes stop. Node drains have to wait. Bring back the missing voters before you change anything else. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperOneFailureFromOutage
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="OneFailureFromOutage"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: OneFailureFromOutage.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble cannot lose another voter without an outage"
    description: "If one more voter fails, writes stop. Node drains have to wait. Bring back the missing voters before you change anything else. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperMemberMissing
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="MemberMissing"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: MemberMissing.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member is down or not synced"
    description: "The ensemble still works, but can lose one voter less. Fix what the evidence names; the operator repairs by itself what is safe to repair. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperLaggingMember
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="LaggingMember"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: LaggingMember.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member lags behind the leader"
    description: "Its clients read old data, and the operator waits before its next step. Check the member's disk, pauses and network. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperLaggingMember
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="LaggingMember"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: LaggingMember.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member lags behind the leader"
    description: "Its clients read old data, and the operator waits before its next step. Check the member's disk, pauses and network. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSyncLoops
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SyncLoops"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: SyncLoops.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble keeps copying the whole database to its followers"
    description: "The copies take disk and network from clients, and a follower serves nobody while it copies. Raise spec.config.initLimit and syncLimit while all members are synced, and check the bandwidth between members. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperLeaderFlapping
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="LeaderFlapping"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: LeaderFlapping.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble keeps electing new leaders"
    description: "Writes stop for seconds at each election, and clients have to reconnect. Check for pauses and slow disks first, then for packet loss between members, which may be in one direction only. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperLeaderFlapping
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="LeaderFlapping"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: LeaderFlapping.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble keeps electing new leaders"
    description: "Writes stop for seconds at each election, and clients have to reconnect. Check for pauses and slow disks first, then for packet loss between members, which may be in one direction only. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowElection
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowElection"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: SlowElection.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member took a long time to find a leader"
    description: "Writes failed during that time. Check DNS, and look for members that do not answer. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowElection
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowElection"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: SlowElection.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member took a long time to find a leader"
    description: "Writes failed during that time. Check DNS, and look for members that do not answer. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperZxidRollOver
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ZxidRollOver"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: ZxidRollOver.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member will soon step down as leader, because its transaction numbers run out"
    description: "Writes stop for seconds, at a time that nobody has chosen. Restart the leader at a quiet time, which begins new numbers: kubectl annotate pod <pod> -n {{ $labels.namespace }} zookeeper.quorate.dev/restart=true. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperZxidRollOver
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ZxidRollOver"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: ZxidRollOver.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member will soon step down as leader, because its transaction numbers run out"
    description: "Writes stop for seconds, at a time that nobody has chosen. Restart the leader at a quiet time, which begins new numbers: kubectl annotate pod <pod> -n {{ $labels.namespace }} zookeeper.quorate.dev/restart=true. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperRequestQueue
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="RequestQueue"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: RequestQueue.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot keep up with the requests of its clients"
    description: "Clients wait. When the queue is full, the server stops reading from their connections. Find the busiest clients, and check the member's disk and CPU. Observers can take reads off the voters. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperRequestQueue
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="RequestQueue"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: RequestQueue.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot keep up with the requests of its clients"
    description: "Clients wait. When the queue is full, the server stops reading from their connections. Find the busiest clients, and check the member's disk and CPU. Observers can take reads off the voters. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowLogDisk
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowLogDisk"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: SlowLogDisk.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member writes its transaction log slowly"
    description: "If it leads, every write waits for this disk. A voter that takes too long drops out of the quorum. Find out what else uses the disk, or move to faster storage. A log on a volume of its own (spec.storage.log) helps most, but only a new cluster can have it. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowLogDisk
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowLogDisk"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: SlowLogDisk.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member writes its transaction log slowly"
    description: "If it leads, every write waits for this disk. A voter that takes too long drops out of the quorum. Find out what else uses the disk, or move to faster storage. A log on a volume of its own (spec.storage.log) helps most, but only a new cluster can have it. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowWrites
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowWrites"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: SlowWrites.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member answers writes slowly"
    description: "Clients that write have to wait, and those with short timeouts may lose their sessions. Check the disks first, then the network between members and the CPU limit. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowWrites
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowWrites"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: SlowWrites.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member answers writes slowly"
    description: "Clients that write have to wait, and those with short timeouts may lose their sessions. Check the disks first, then the network between members and the CPU limit. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowReads
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowReads"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: SlowReads.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member answers reads slowly"
    description: "Clients that read from this member have to wait. Look for large znodes, znodes with very many children, and pauses of the JVM. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperProbeFails
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ProbeFails"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: ProbeFails.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member does not serve clients, although it reports that it is healthy"
    description: "Clients of this member get errors or no answer. Check what is between clients and this member: NetworkPolicies for port 2181, the limit of connections, the superuser's password. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperProcessorLimit
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ProcessorLimit"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: ProcessorLimit.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member is close to its CPU limit"
    description: "At the limit the process is stopped again and again for a moment, so requests and heartbeats are late. Raise spec.pod.resources.limits.cpu or remove it, or find the clients that cause the load. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperHeapPressure
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="HeapPressure"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: HeapPressure.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has little free heap left"
    description: "Garbage collection takes longer and longer, until the process runs out of memory. Raise spec.jvm.heap and the memory limit in spec.pod.resources, or store less data and set fewer watches. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperHeapPressure
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="HeapPressure"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: HeapPressure.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has little free heap left"
    description: "Garbage collection takes longer and longer, until the process runs out of memory. Raise spec.jvm.heap and the memory limit in spec.pod.resources, or store less data and set fewer watches. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperLongPauses
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="LongPauses"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: LongPauses.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member was paused for a long time, by its JVM or by its node"
    description: "A paused member answers nobody. If it leads, the others elect a new leader, and sessions may expire. Check the heap, the CPU limit, and whether the node swaps. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperLongPauses
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="LongPauses"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: LongPauses.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member was paused for a long time, by its JVM or by its node"
    description: "A paused member answers nobody. If it leads, the others elect a new leader, and sessions may expire. Check the heap, the CPU limit, and whether the node swaps. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperContainerRestarted
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ContainerRestarted"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: ContainerRestarted.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member restarted because its process ended"
    description: "Its clients had to reconnect. If it was the leader, writes stopped for seconds. Read the end of its previous log. If the last exit was OOMKilled, raise the memory limit in spec.pod.resources. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperContainerRestarted
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ContainerRestarted"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: ContainerRestarted.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member restarted because its process ended"
    description: "Its clients had to reconnect. If it was the leader, writes stopped for seconds. Read the end of its previous log. If the last exit was OOMKilled, raise the memory limit in spec.pod.resources. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperDiskFilling
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="DiskFilling"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: DiskFilling.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has a volume that is nearly full"
    description: "ZooKeeper stops when it cannot write its log, and the volumes of all members fill at about the same time. Raise size or maxSize in spec.storage; the members keep running while their volumes grow. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperDiskFilling
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="DiskFilling"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: DiskFilling.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has a volume that is nearly full"
    description: "ZooKeeper stops when it cannot write its log, and the volumes of all members fill at about the same time. Raise size or maxSize in spec.storage; the members keep running while their volumes grow. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperTooManyNodes
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="TooManyNodes"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: TooManyNodes.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member holds very many znodes"
    description: "Memory, snapshots and restarts grow with each of them. Find the subtree that grows. ZooKeeper itself removes container and TTL nodes that nobody needs any more. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperTooManyNodes
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="TooManyNodes"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: TooManyNodes.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member holds very many znodes"
    description: "Memory, snapshots and restarts grow with each of them. Find the subtree that grows. ZooKeeper itself removes container and TTL nodes that nobody needs any more. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperDataTooLarge
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="DataTooLarge"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: DataTooLarge.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member holds more data than ZooKeeper is made for"
    description: "Snapshots, restarts and syncs take longer and longer, and every member needs all of the data in its heap. Find out who writes large values, and store them elsewhere. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperDataTooLarge
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="DataTooLarge"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: DataTooLarge.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member holds more data than ZooKeeper is made for"
    description: "Snapshots, restarts and syncs take longer and longer, and every member needs all of the data in its heap. Find out who writes large values, and store them elsewhere. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowSync
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowSync"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: SlowSync.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member needs most of the time that it has to copy the leader's data"
    description: "When the data grows, a restarted member can no longer join, because the leader gives up on it. Raise spec.config.initLimit while all members are synced. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowSync
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowSync"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: SlowSync.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member needs most of the time that it has to copy the leader's data"
    description: "When the data grows, a restarted member can no longer join, because the leader gives up on it. Raise spec.config.initLimit while all members are synced. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSlowSnapshots
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SlowSnapshots"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: SlowSnapshots.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member takes a long time to write a snapshot"
    description: "Restarts take longer, and the transaction log is slower while a snapshot is written to the same disk. Check the speed of the data volume and the amount of data. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperTooManyWatches
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="TooManyWatches"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: TooManyWatches.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has very many watches"
    description: "Watches need memory, and one change may have to be sent to all watchers at once. Find the clients that set more and more watches. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperTooManyWatches
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="TooManyWatches"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: TooManyWatches.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has very many watches"
    description: "Watches need memory, and one change may have to be sent to all watchers at once. Find the clients that set more and more watches. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperWatchStorm
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="WatchStorm"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: WatchStorm.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member sends watch notifications in bursts"
    description: "One change is sent to very many clients at once, and all other requests wait meanwhile. Find the znode that so many clients watch, and split it, or let fewer clients watch it. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperEphemeralSurge
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="EphemeralSurge"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: EphemeralSurge.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble gained or lost many ephemeral nodes within a minute"
    description: "Locks, leaderships and registrations of your applications changed hands. Check whether clients were deployed, or lost their sessions. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperSessionsExpiring
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="SessionsExpiring"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: SessionsExpiring.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member expires many sessions"
    description: "The clients lose their ephemeral nodes: locks, leaderships and registrations. Check this member for pauses and slow disks, and the clients for pauses. Session timeouts of a few seconds are too short. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperConnectionChurn
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ConnectionChurn"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: ConnectionChurn.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member gets far more new connections than before"
    description: "Each new session is a write for the leader, and other clients wait. Look for clients that crash or reconnect in a loop. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperConnectionLimit
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ConnectionLimit"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: ConnectionLimit.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member refuses connections"
    description: "Some clients cannot connect to this member. Find the client that opens so many connections, or raise spec.config.maxClientCnxns. Behind address translation (NAT) all clients count as one. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperConnectionLimit
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ConnectionLimit"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: ConnectionLimit.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member refuses connections"
    description: "Some clients cannot connect to this member. Find the client that opens so many connections, or raise spec.config.maxClientCnxns. Behind address translation (NAT) all clients count as one. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperConnectionImbalance
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ConnectionImbalance"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: ConnectionImbalance.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has most client connections on one member"
    description: "That member carries most of the load, and most clients notice when it fails. Give clients the addresses of all members, and let them reconnect. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperOversizeData
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="OversizeData"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: OversizeData.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member handles packets close to the size limit (jute.maxbuffer), or above it"
    description: "A client that asks for more than the limit is disconnected, again at each attempt; followers may fail on such a write. Find the znode that is too large or has too many children. Raise jute.maxbuffer only for servers and clients together. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperOversizeData
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="OversizeData"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: OversizeData.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member handles packets close to the size limit (jute.maxbuffer), or above it"
    description: "A client that asks for more than the limit is disconnected, again at each attempt; followers may fail on such a write. Find the znode that is too large or has too many children. Raise jute.maxbuffer only for servers and clients together. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperFileDescriptors
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="FileDescriptors"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: FileDescriptors.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has few file descriptors left"
    description: "When there are none left, clients cannot connect, and the log cannot be written. Find the clients that open many connections, or raise the limit on the node. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperFileDescriptors
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="FileDescriptors"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: FileDescriptors.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has few file descriptors left"
    description: "When there are none left, clients cannot connect, and the log cannot be written. Find the clients that open many connections, or raise the limit on the node. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperAuthFailures
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="AuthFailures"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: AuthFailures.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member refuses credentials"
    description: "A client does not work, or somebody tries to get in. Find the client whose certificate or ensemble name is refused. Wrong digest passwords are not counted here: access control lists stop those clients. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperQuotaNearlyUsed
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="QuotaNearlyUsed"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: QuotaNearlyUsed.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has quotas that are nearly used up, all those below one top-level node together"
    description: "Above a quota ZooKeeper logs warnings, and with enforceQuota it refuses writes. Look which quota it is: ZooKeeper tells only their sum, and that of deleted ones until the leader restarts. Delete what nobody needs below that path, or raise the limit with setquota. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperQuotaNearlyUsed
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="QuotaNearlyUsed"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: QuotaNearlyUsed.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has quotas that are nearly used up, all those below one top-level node together"
    description: "Above a quota ZooKeeper logs warnings, and with enforceQuota it refuses writes. Look which quota it is: ZooKeeper tells only their sum, and that of deleted ones until the leader restarts. Delete what nobody needs below that path, or raise the limit with setquota. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperDataDivergence
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="DataDivergence"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: DataDivergence.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has different data than the other members"
    description: "Its clients may read data that was never written, or miss data that was. A comparison with the majority of the voters has confirmed this. Save the member's log and any data that only it has, then replace it, which deletes its volumes: kubectl annotate pod <pod> -n {{ $labels.namespace }} zookeeper.quorate.dev/replace=true. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperCorruptData
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="CorruptData"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: CorruptData.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot load its data"
    description: "The member stays down. The ensemble still works, but can lose one voter less. Bring back all other members. Once they are synced, the operator sets this data aside, and the member copies the leader's. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperNotInPeerList
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="NotInPeerList"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: NotInPeerList.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member was started with a list of servers that it is not in"
    description: "The member stays down. The ensemble still works, but can lose one voter less. Delete the pod; the new one starts with the current list: kubectl delete pod <pod> -n {{ $labels.namespace }}. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperNameUnresolved
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="NameUnresolved"}) == 1
  labels:
    severity: warning
  annotations:
    runbook_url: NameUnresolved.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot use its own DNS name"
    description: "The member cannot start until its name leads to it. Check the cluster's DNS and the headless Service {{ $labels.cluster }}-members. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperNameUnresolved
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="NameUnresolved"}) == 2
  labels:
    severity: critical
  annotations:
    runbook_url: NameUnresolved.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot use its own DNS name"
    description: "The member cannot start until its name leads to it. Check the cluster's DNS and the headless Service {{ $labels.cluster }}-members. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperUnrecoverableError
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="UnrecoverableError"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: UnrecoverableError.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member keeps losing threads that it needs"
    description: "Each time it leaves the ensemble and joins again, and its clients have to reconnect. Fix what the exception in its log names. If it names neither the disk nor the network, set spec.version to the newest release of its line. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperReadOnlyMember
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ReadOnlyMember"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: ReadOnlyMember.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member is cut off from the majority and only serves reads"
    description: "Its clients may read old data, and cannot write. Check the network between this member and the others. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperConfigDrift
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ConfigDrift"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: ConfigDrift.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member runs with other settings than requested"
    description: "The requested settings take effect at the next restart, whenever that is. See what the operator waits for. To apply the settings now, restart the member: kubectl annotate pod <pod> -n {{ $labels.namespace }} zookeeper.quorate.dev/restart=true. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperVersionRisk
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="VersionRisk"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: VersionRisk.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble runs a release with known defects, or more than one release"
    description: "Known defects may lose data or stop the ensemble. Mixed releases are only tested during an upgrade. Set spec.version to the newest release of its line. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperThrottlingActive
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ThrottlingActive"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: ThrottlingActive.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member delays its clients, or refuses requests that are too large"
    description: "Some clients wait longer than usual, or get errors. Find the clients that cause the load. Observers can take reads off the voters. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperPendingSyncs
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="PendingSyncs"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: PendingSyncs.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member is slow to answer sync requests"
    description: "Clients that call sync wait, and so does everyone who needs to read the latest write. Check the leader's disk and CPU, and whether clients call sync more often than they need. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperKilledForMemory
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="KilledForMemory"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: KilledForMemory.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member ran out of memory"
    description: "It will end again as soon as it needs as much memory. Raise the memory limit in spec.pod.resources. If the heap was full, raise spec.jvm.heap as well. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperDiskFull
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="DiskFull"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: DiskFull.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member stopped because a volume is full"
    description: "It stays down until there is space. The other members are likely to follow, and with them the quorum. Raise size or maxSize in spec.storage; the members keep running while their volumes grow. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperPeerUnreachable
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="PeerUnreachable"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: PeerUnreachable.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot reach another member that is running"
    description: "It may drop out of the quorum although all members run. Look for a NetworkPolicy that blocks the ports 2888 and 3888 between members, or the addresses of nodes where kube-proxy masquerades (spec.networkPolicy.members); then check the network between their nodes. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperProbeSlow
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ProbeSlow"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: ProbeSlow.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member answers the performance probe slowly"
    description: "Clients of this member wait as long as the probe. Check the member's disk and CPU. If its own latencies are low, check the network between clients and the member. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperClientsMissing
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="ClientsMissing"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: ClientsMissing.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble misses clients that did not come back after an interruption"
    description: "Their sessions have ended, and with them their locks and registrations. They may go on as if nothing had happened. Look at the logs of these clients, and at what is between them and the members. Some never open another session, and have to be restarted. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperDiskHangs
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="DiskHangs"}) > 0
  labels:
    severity: warning
  annotations:
    runbook_url: DiskHangs.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot write its transaction log, because its disk does not respond"
    description: "It acknowledges no writes, so the ensemble tolerates one failure fewer. Check its volume and its node. If the disk does not recover, delete the pod while the other voters are synced, and keep its PVC. kubectl describe zkc has the evidence and the next command."
- alert: ZookeeperRecordTooLarge
  expr: max by (namespace, cluster) (quorate_cluster_problem{rule="RecordTooLarge"}) > 0
  labels:
    severity: critical
  annotations:
    runbook_url: RecordTooLarge.md
    summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot read a transaction or a znode that is larger than jute.maxbuffer allows"
    description: "The member cannot start or sync. If a majority is affected, the ensemble has no leader. Raise jute.maxbuffer in spec.config to at least the size of the record, and keep the volumes. kubectl describe zkc has the evidence and the next command."
