# Generated from the chart. To refresh it:
# dev/generate (for this test alone: ./mvnw -q test -Dtest=MonitoringFilesTest -Dquorate.refresh=true)
---
apiVersion: "monitoring.coreos.com/v1"
kind: "PrometheusRule"
metadata:
  name: "quorate"
spec:
  groups:
  - name: "quorate"
    rules:
    - alert: "QuorateDown"
      annotations:
        description: "The ensembles go on serving, but nothing is healed or changed.\
          \ Look at the operator's pods, and at the lease."
        runbook_url: "docs/runbooks/QuorateDown.md"
        summary: "No replica of the operator acts"
      expr: "absent(quorate_leading == 1)"
      for: "5m"
      labels:
        severity: "warning"
    - alert: "QuorateStranded"
      annotations:
        description: "/livez is red, so Kubernetes restarts the replica. If this comes\
          \ back, its log says which resource hangs."
        runbook_url: "docs/runbooks/QuorateStranded.md"
        summary: "The operator no longer looks after a resource"
      expr: "quorate_watchdog_stranded > 0"
      for: "5m"
      labels:
        severity: "warning"
    - alert: "ZookeeperBlocked"
      annotations:
        description: "The operator does not continue until this is resolved. kubectl\
          \ describe zkc says what it waits for and what to do."
        runbook_url: "docs/runbooks/ZookeeperBlocked.md"
        summary: "A change of {{ $labels.namespace }}/{{ $labels.cluster }} waits\
          \ ({{ $labels.reason }})"
      expr: "quorate_cluster_blocked{reason!~\"WaitingForWindow|WaitingForApproval|WaitingForTurn|RolloutPaused|CanarySoaking\"\
        } == 1"
      for: "1h"
      labels:
        severity: "warning"
    - alert: "ZookeeperCertificateExpiring"
      annotations:
        description: "From then on clients cannot connect, or members not find each\
          \ other after a restart. kubectl describe zkc names the Secret that needs\
          \ a new certificate."
        runbook_url: "docs/runbooks/ZookeeperCertificateExpiring.md"
        summary: "A certificate of {{ $labels.namespace }}/{{ $labels.cluster }} ends\
          \ within three days, and no new one comes"
      expr: "quorate_cluster_certificate_expiry_timestamp_seconds - time() < 3 * 86400\
        \ and on (namespace, cluster) quorate_cluster_blocked{reason=~\"CertificateExpiring|CertificatesLost\"\
        } == 1"
      for: "5m"
      labels:
        severity: "critical"
    - alert: "ZookeeperBackupOverdue"
      annotations:
        description: "The ensemble serves, but its newest backup is old. kubectl get\
          \ zkbackup -o wide says why the last one failed or waits."
        runbook_url: "docs/runbooks/ZookeeperBackupOverdue.md"
        summary: "Schedule {{ $labels.namespace }}/{{ $labels.schedule }} has made\
          \ no good backup in two runs"
      expr: "quorate_backup_overdue == 1"
      for: "15m"
      labels:
        severity: "warning"
    - alert: "ZookeeperLogNotStored"
      annotations:
        description: "The ensemble serves, but no restore can stop after the moment\
          \ that kubectl describe zkschedule names. It also says why."
        runbook_url: "docs/runbooks/ZookeeperLogNotStored.md"
        summary: "Schedule {{ $labels.namespace }}/{{ $labels.schedule }} does not\
          \ store transactions"
      expr: "quorate_backup_log_stored == 0"
      for: "10m"
      labels:
        severity: "warning"
    - alert: "ZookeeperNoQuorum"
      annotations:
        description: "Clients are disconnected and can neither read nor write. Their\
          \ sessions go on once there is a leader again. Bring back a majority of\
          \ the voters; the evidence says what stops each of them. Do not delete any\
          \ volume. kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/NoQuorum.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has\
          \ no quorum: there is no leader, and writes fail"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"NoQuorum\"\
        }) > 0"
      labels:
        severity: "critical"
    - alert: "ZookeeperDivergingViews"
      annotations:
        description: "Clients may see different data, depending on the member that\
          \ they use. Find the member that disagrees with the majority, check that\
          \ no other server has its id, and restart it. kubectl describe zkc has the\
          \ evidence and the next command."
        runbook_url: "docs/runbooks/DivergingViews.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has\
          \ members that disagree about the leader or the membership"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"DivergingViews\"\
        }) > 0"
      labels:
        severity: "critical"
    - alert: "ZookeeperOneFailureFromOutage"
      annotations:
        description: "If one more voter fails, writes stop. Node drains have to wait.\
          \ Bring back the missing voters before you change anything else. kubectl\
          \ describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/OneFailureFromOutage.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble cannot\
          \ lose another voter without an outage"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"OneFailureFromOutage\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperOneFailureFromOutage"
      annotations:
        description: "If one more voter fails, writes stop. Node drains have to wait.\
          \ Bring back the missing voters before you change anything else. kubectl\
          \ describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/OneFailureFromOutage.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble cannot\
          \ lose another voter without an outage"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"OneFailureFromOutage\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperMemberMissing"
      annotations:
        description: "The ensemble still works, but can lose one voter less. Fix what\
          \ the evidence names; the operator repairs by itself what is safe to repair.\
          \ kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/MemberMissing.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member is down\
          \ or not synced"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"MemberMissing\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperLaggingMember"
      annotations:
        description: "Its clients read old data, and the operator waits before its\
          \ next step. Check the member's disk, pauses and network. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/LaggingMember.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member lags behind\
          \ the leader"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"LaggingMember\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperLaggingMember"
      annotations:
        description: "Its clients read old data, and the operator waits before its\
          \ next step. Check the member's disk, pauses and network. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/LaggingMember.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member lags behind\
          \ the leader"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"LaggingMember\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperSyncLoops"
      annotations:
        description: "The copies take disk and network from clients, and a follower\
          \ serves nobody while it copies. Raise spec.config.initLimit and syncLimit\
          \ while all members are synced, and check the bandwidth between members.\
          \ kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/SyncLoops.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble keeps\
          \ copying the whole database to its followers"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SyncLoops\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperLeaderFlapping"
      annotations:
        description: "Writes stop for seconds at each election, and clients have to\
          \ reconnect. Check for pauses and slow disks first, then for packet loss\
          \ between members, which may be in one direction only. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/LeaderFlapping.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble keeps\
          \ electing new leaders"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"LeaderFlapping\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperLeaderFlapping"
      annotations:
        description: "Writes stop for seconds at each election, and clients have to\
          \ reconnect. Check for pauses and slow disks first, then for packet loss\
          \ between members, which may be in one direction only. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/LeaderFlapping.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble keeps\
          \ electing new leaders"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"LeaderFlapping\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperSlowElection"
      annotations:
        description: "Writes failed during that time. Check DNS, and look for members\
          \ that do not answer. kubectl describe zkc has the evidence and the next\
          \ command."
        runbook_url: "docs/runbooks/SlowElection.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member took a long\
          \ time to find a leader"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowElection\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperSlowElection"
      annotations:
        description: "Writes failed during that time. Check DNS, and look for members\
          \ that do not answer. kubectl describe zkc has the evidence and the next\
          \ command."
        runbook_url: "docs/runbooks/SlowElection.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member took a long\
          \ time to find a leader"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowElection\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperZxidRollOver"
      annotations:
        description: "Writes stop for seconds, at a time that nobody has chosen. Restart\
          \ the leader at a quiet time, which begins new numbers: kubectl annotate\
          \ pod <pod> -n {{ $labels.namespace }} zookeeper.quorate.dev/restart=true.\
          \ kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/ZxidRollOver.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member will soon\
          \ step down as leader, because its transaction numbers run out"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ZxidRollOver\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperZxidRollOver"
      annotations:
        description: "Writes stop for seconds, at a time that nobody has chosen. Restart\
          \ the leader at a quiet time, which begins new numbers: kubectl annotate\
          \ pod <pod> -n {{ $labels.namespace }} zookeeper.quorate.dev/restart=true.\
          \ kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/ZxidRollOver.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member will soon\
          \ step down as leader, because its transaction numbers run out"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ZxidRollOver\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperRequestQueue"
      annotations:
        description: "Clients wait. When the queue is full, the server stops reading\
          \ from their connections. Find the busiest clients, and check the member's\
          \ disk and CPU. Observers can take reads off the voters. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/RequestQueue.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot keep\
          \ up with the requests of its clients"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"RequestQueue\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperRequestQueue"
      annotations:
        description: "Clients wait. When the queue is full, the server stops reading\
          \ from their connections. Find the busiest clients, and check the member's\
          \ disk and CPU. Observers can take reads off the voters. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/RequestQueue.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot keep\
          \ up with the requests of its clients"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"RequestQueue\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperSlowLogDisk"
      annotations:
        description: "If it leads, every write waits for this disk. A voter that takes\
          \ too long drops out of the quorum. Find out what else uses the disk, or\
          \ move to faster storage. A log on a volume of its own (spec.storage.log)\
          \ helps most, but only a new cluster can have it. kubectl describe zkc has\
          \ the evidence and the next command."
        runbook_url: "docs/runbooks/SlowLogDisk.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member writes its\
          \ transaction log slowly"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowLogDisk\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperSlowLogDisk"
      annotations:
        description: "If it leads, every write waits for this disk. A voter that takes\
          \ too long drops out of the quorum. Find out what else uses the disk, or\
          \ move to faster storage. A log on a volume of its own (spec.storage.log)\
          \ helps most, but only a new cluster can have it. kubectl describe zkc has\
          \ the evidence and the next command."
        runbook_url: "docs/runbooks/SlowLogDisk.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member writes its\
          \ transaction log slowly"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowLogDisk\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperSlowWrites"
      annotations:
        description: "Clients that write have to wait, and those with short timeouts\
          \ may lose their sessions. Check the disks first, then the network between\
          \ members and the CPU limit. kubectl describe zkc has the evidence and the\
          \ next command."
        runbook_url: "docs/runbooks/SlowWrites.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member answers\
          \ writes slowly"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowWrites\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperSlowWrites"
      annotations:
        description: "Clients that write have to wait, and those with short timeouts\
          \ may lose their sessions. Check the disks first, then the network between\
          \ members and the CPU limit. kubectl describe zkc has the evidence and the\
          \ next command."
        runbook_url: "docs/runbooks/SlowWrites.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member answers\
          \ writes slowly"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowWrites\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperSlowReads"
      annotations:
        description: "Clients that read from this member have to wait. Look for large\
          \ znodes, znodes with very many children, and pauses of the JVM. kubectl\
          \ describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/SlowReads.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member answers\
          \ reads slowly"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowReads\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperProbeFails"
      annotations:
        description: "Clients of this member get errors or no answer. Check what is\
          \ between clients and this member: NetworkPolicies for port 2181, the limit\
          \ of connections, the superuser's password. kubectl describe zkc has the\
          \ evidence and the next command."
        runbook_url: "docs/runbooks/ProbeFails.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member does not\
          \ serve clients, although it reports that it is healthy"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ProbeFails\"\
        }) > 0"
      labels:
        severity: "critical"
    - alert: "ZookeeperProcessorLimit"
      annotations:
        description: "At the limit the process is stopped again and again for a moment,\
          \ so requests and heartbeats are late. Raise spec.pod.resources.limits.cpu\
          \ or remove it, or find the clients that cause the load. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/ProcessorLimit.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member is close\
          \ to its CPU limit"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ProcessorLimit\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperHeapPressure"
      annotations:
        description: "Garbage collection takes longer and longer, until the process\
          \ runs out of memory. Raise spec.jvm.heap and the memory limit in spec.pod.resources,\
          \ or store less data and set fewer watches. kubectl describe zkc has the\
          \ evidence and the next command."
        runbook_url: "docs/runbooks/HeapPressure.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has little\
          \ free heap left"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"HeapPressure\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperHeapPressure"
      annotations:
        description: "Garbage collection takes longer and longer, until the process\
          \ runs out of memory. Raise spec.jvm.heap and the memory limit in spec.pod.resources,\
          \ or store less data and set fewer watches. kubectl describe zkc has the\
          \ evidence and the next command."
        runbook_url: "docs/runbooks/HeapPressure.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has little\
          \ free heap left"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"HeapPressure\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperLongPauses"
      annotations:
        description: "A paused member answers nobody. If it leads, the others elect\
          \ a new leader, and sessions may expire. Check the heap, the CPU limit,\
          \ and whether the node swaps. kubectl describe zkc has the evidence and\
          \ the next command."
        runbook_url: "docs/runbooks/LongPauses.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member was paused\
          \ for a long time, by its JVM or by its node"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"LongPauses\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperLongPauses"
      annotations:
        description: "A paused member answers nobody. If it leads, the others elect\
          \ a new leader, and sessions may expire. Check the heap, the CPU limit,\
          \ and whether the node swaps. kubectl describe zkc has the evidence and\
          \ the next command."
        runbook_url: "docs/runbooks/LongPauses.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member was paused\
          \ for a long time, by its JVM or by its node"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"LongPauses\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperContainerRestarted"
      annotations:
        description: "Its clients had to reconnect. If it was the leader, writes stopped\
          \ for seconds. Read the end of its previous log. If the last exit was OOMKilled,\
          \ raise the memory limit in spec.pod.resources. kubectl describe zkc has\
          \ the evidence and the next command."
        runbook_url: "docs/runbooks/ContainerRestarted.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member restarted\
          \ because its process ended"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ContainerRestarted\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperContainerRestarted"
      annotations:
        description: "Its clients had to reconnect. If it was the leader, writes stopped\
          \ for seconds. Read the end of its previous log. If the last exit was OOMKilled,\
          \ raise the memory limit in spec.pod.resources. kubectl describe zkc has\
          \ the evidence and the next command."
        runbook_url: "docs/runbooks/ContainerRestarted.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member restarted\
          \ because its process ended"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ContainerRestarted\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperDiskFilling"
      annotations:
        description: "ZooKeeper stops when it cannot write its log, and the volumes\
          \ of all members fill at about the same time. Raise size or maxSize in spec.storage;\
          \ the members keep running while their volumes grow. kubectl describe zkc\
          \ has the evidence and the next command."
        runbook_url: "docs/runbooks/DiskFilling.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has a volume\
          \ that is nearly full"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"DiskFilling\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperDiskFilling"
      annotations:
        description: "ZooKeeper stops when it cannot write its log, and the volumes\
          \ of all members fill at about the same time. Raise size or maxSize in spec.storage;\
          \ the members keep running while their volumes grow. kubectl describe zkc\
          \ has the evidence and the next command."
        runbook_url: "docs/runbooks/DiskFilling.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has a volume\
          \ that is nearly full"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"DiskFilling\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperTooManyNodes"
      annotations:
        description: "Memory, snapshots and restarts grow with each of them. Find\
          \ the subtree that grows. ZooKeeper itself removes container and TTL nodes\
          \ that nobody needs any more. kubectl describe zkc has the evidence and\
          \ the next command."
        runbook_url: "docs/runbooks/TooManyNodes.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member holds very\
          \ many znodes"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"TooManyNodes\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperTooManyNodes"
      annotations:
        description: "Memory, snapshots and restarts grow with each of them. Find\
          \ the subtree that grows. ZooKeeper itself removes container and TTL nodes\
          \ that nobody needs any more. kubectl describe zkc has the evidence and\
          \ the next command."
        runbook_url: "docs/runbooks/TooManyNodes.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member holds very\
          \ many znodes"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"TooManyNodes\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperDataTooLarge"
      annotations:
        description: "Snapshots, restarts and syncs take longer and longer, and every\
          \ member needs all of the data in its heap. Find out who writes large values,\
          \ and store them elsewhere. kubectl describe zkc has the evidence and the\
          \ next command."
        runbook_url: "docs/runbooks/DataTooLarge.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member holds more\
          \ data than ZooKeeper is made for"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"DataTooLarge\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperDataTooLarge"
      annotations:
        description: "Snapshots, restarts and syncs take longer and longer, and every\
          \ member needs all of the data in its heap. Find out who writes large values,\
          \ and store them elsewhere. kubectl describe zkc has the evidence and the\
          \ next command."
        runbook_url: "docs/runbooks/DataTooLarge.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member holds more\
          \ data than ZooKeeper is made for"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"DataTooLarge\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperSlowSync"
      annotations:
        description: "When the data grows, a restarted member can no longer join,\
          \ because the leader gives up on it. Raise spec.config.initLimit while all\
          \ members are synced. kubectl describe zkc has the evidence and the next\
          \ command."
        runbook_url: "docs/runbooks/SlowSync.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member needs most\
          \ of the time that it has to copy the leader's data"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowSync\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperSlowSync"
      annotations:
        description: "When the data grows, a restarted member can no longer join,\
          \ because the leader gives up on it. Raise spec.config.initLimit while all\
          \ members are synced. kubectl describe zkc has the evidence and the next\
          \ command."
        runbook_url: "docs/runbooks/SlowSync.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member needs most\
          \ of the time that it has to copy the leader's data"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowSync\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperSlowSnapshots"
      annotations:
        description: "Restarts take longer, and the transaction log is slower while\
          \ a snapshot is written to the same disk. Check the speed of the data volume\
          \ and the amount of data. kubectl describe zkc has the evidence and the\
          \ next command."
        runbook_url: "docs/runbooks/SlowSnapshots.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member takes a\
          \ long time to write a snapshot"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SlowSnapshots\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperTooManyWatches"
      annotations:
        description: "Watches need memory, and one change may have to be sent to all\
          \ watchers at once. Find the clients that set more and more watches. kubectl\
          \ describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/TooManyWatches.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has very\
          \ many watches"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"TooManyWatches\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperTooManyWatches"
      annotations:
        description: "Watches need memory, and one change may have to be sent to all\
          \ watchers at once. Find the clients that set more and more watches. kubectl\
          \ describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/TooManyWatches.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has very\
          \ many watches"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"TooManyWatches\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperWatchStorm"
      annotations:
        description: "One change is sent to very many clients at once, and all other\
          \ requests wait meanwhile. Find the znode that so many clients watch, and\
          \ split it, or let fewer clients watch it. kubectl describe zkc has the\
          \ evidence and the next command."
        runbook_url: "docs/runbooks/WatchStorm.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member sends watch\
          \ notifications in bursts"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"WatchStorm\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperEphemeralSurge"
      annotations:
        description: "Locks, leaderships and registrations of your applications changed\
          \ hands. Check whether clients were deployed, or lost their sessions. kubectl\
          \ describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/EphemeralSurge.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble gained\
          \ or lost many ephemeral nodes within a minute"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"EphemeralSurge\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperSessionsExpiring"
      annotations:
        description: "The clients lose their ephemeral nodes: locks, leaderships and\
          \ registrations. Check this member for pauses and slow disks, and the clients\
          \ for pauses. Session timeouts of a few seconds are too short. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/SessionsExpiring.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member expires\
          \ many sessions"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"SessionsExpiring\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperConnectionChurn"
      annotations:
        description: "Each new session is a write for the leader, and other clients\
          \ wait. Look for clients that crash or reconnect in a loop. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/ConnectionChurn.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member gets far\
          \ more new connections than before"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ConnectionChurn\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperConnectionLimit"
      annotations:
        description: "Some clients cannot connect to this member. Find the client\
          \ that opens so many connections, or raise spec.config.maxClientCnxns. Behind\
          \ address translation (NAT) all clients count as one. kubectl describe zkc\
          \ has the evidence and the next command."
        runbook_url: "docs/runbooks/ConnectionLimit.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member refuses\
          \ connections"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ConnectionLimit\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperConnectionLimit"
      annotations:
        description: "Some clients cannot connect to this member. Find the client\
          \ that opens so many connections, or raise spec.config.maxClientCnxns. Behind\
          \ address translation (NAT) all clients count as one. kubectl describe zkc\
          \ has the evidence and the next command."
        runbook_url: "docs/runbooks/ConnectionLimit.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member refuses\
          \ connections"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ConnectionLimit\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperConnectionImbalance"
      annotations:
        description: "That member carries most of the load, and most clients notice\
          \ when it fails. Give clients the addresses of all members, and let them\
          \ reconnect. kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/ConnectionImbalance.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has\
          \ most client connections on one member"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ConnectionImbalance\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperOversizeData"
      annotations:
        description: "A client that asks for more than the limit is disconnected,\
          \ again at each attempt; followers may fail on such a write. Find the znode\
          \ that is too large or has too many children. Raise jute.maxbuffer only\
          \ for servers and clients together. kubectl describe zkc has the evidence\
          \ and the next command."
        runbook_url: "docs/runbooks/OversizeData.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member handles\
          \ packets close to the size limit (jute.maxbuffer), or above it"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"OversizeData\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperOversizeData"
      annotations:
        description: "A client that asks for more than the limit is disconnected,\
          \ again at each attempt; followers may fail on such a write. Find the znode\
          \ that is too large or has too many children. Raise jute.maxbuffer only\
          \ for servers and clients together. kubectl describe zkc has the evidence\
          \ and the next command."
        runbook_url: "docs/runbooks/OversizeData.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member handles\
          \ packets close to the size limit (jute.maxbuffer), or above it"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"OversizeData\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperFileDescriptors"
      annotations:
        description: "When there are none left, clients cannot connect, and the log\
          \ cannot be written. Find the clients that open many connections, or raise\
          \ the limit on the node. kubectl describe zkc has the evidence and the next\
          \ command."
        runbook_url: "docs/runbooks/FileDescriptors.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has few\
          \ file descriptors left"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"FileDescriptors\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperFileDescriptors"
      annotations:
        description: "When there are none left, clients cannot connect, and the log\
          \ cannot be written. Find the clients that open many connections, or raise\
          \ the limit on the node. kubectl describe zkc has the evidence and the next\
          \ command."
        runbook_url: "docs/runbooks/FileDescriptors.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has few\
          \ file descriptors left"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"FileDescriptors\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperAuthFailures"
      annotations:
        description: "A client does not work, or somebody tries to get in. Find the\
          \ client whose certificate or ensemble name is refused. Wrong digest passwords\
          \ are not counted here: access control lists stop those clients. kubectl\
          \ describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/AuthFailures.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member refuses\
          \ credentials"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"AuthFailures\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperQuotaNearlyUsed"
      annotations:
        description: "Above a quota ZooKeeper logs warnings, and with enforceQuota\
          \ it refuses writes. Look which quota it is: ZooKeeper tells only their\
          \ sum, and that of deleted ones until the leader restarts. Delete what nobody\
          \ needs below that path, or raise the limit with setquota. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/QuotaNearlyUsed.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has\
          \ quotas that are nearly used up, all those below one top-level node together"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"QuotaNearlyUsed\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperQuotaNearlyUsed"
      annotations:
        description: "Above a quota ZooKeeper logs warnings, and with enforceQuota\
          \ it refuses writes. Look which quota it is: ZooKeeper tells only their\
          \ sum, and that of deleted ones until the leader restarts. Delete what nobody\
          \ needs below that path, or raise the limit with setquota. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/QuotaNearlyUsed.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble has\
          \ quotas that are nearly used up, all those below one top-level node together"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"QuotaNearlyUsed\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperDataDivergence"
      annotations:
        description: "Its clients may read data that was never written, or miss data\
          \ that was. A comparison with the majority of the voters has confirmed this.\
          \ Save the member's log and any data that only it has, then replace it,\
          \ which deletes its volumes: kubectl annotate pod <pod> -n {{ $labels.namespace\
          \ }} zookeeper.quorate.dev/replace=true. kubectl describe zkc has the evidence\
          \ and the next command."
        runbook_url: "docs/runbooks/DataDivergence.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member has different\
          \ data than the other members"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"DataDivergence\"\
        }) > 0"
      labels:
        severity: "critical"
    - alert: "ZookeeperCorruptData"
      annotations:
        description: "The member stays down. The ensemble still works, but can lose\
          \ one voter less. Bring back all other members. Once they are synced, the\
          \ operator sets this data aside, and the member copies the leader's. kubectl\
          \ describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/CorruptData.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot load\
          \ its data"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"CorruptData\"\
        }) > 0"
      labels:
        severity: "critical"
    - alert: "ZookeeperNotInPeerList"
      annotations:
        description: "The member stays down. The ensemble still works, but can lose\
          \ one voter less. Delete the pod; the new one starts with the current list:\
          \ kubectl delete pod <pod> -n {{ $labels.namespace }}. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/NotInPeerList.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member was started\
          \ with a list of servers that it is not in"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"NotInPeerList\"\
        }) > 0"
      labels:
        severity: "critical"
    - alert: "ZookeeperNameUnresolved"
      annotations:
        description: "The member cannot start until its name leads to it. Check the\
          \ cluster's DNS and the headless Service {{ $labels.cluster }}-members.\
          \ kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/NameUnresolved.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot use\
          \ its own DNS name"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"NameUnresolved\"\
        }) == 1"
      labels:
        severity: "warning"
    - alert: "ZookeeperNameUnresolved"
      annotations:
        description: "The member cannot start until its name leads to it. Check the\
          \ cluster's DNS and the headless Service {{ $labels.cluster }}-members.\
          \ kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/NameUnresolved.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot use\
          \ its own DNS name"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"NameUnresolved\"\
        }) == 2"
      labels:
        severity: "critical"
    - alert: "ZookeeperUnrecoverableError"
      annotations:
        description: "Each time it leaves the ensemble and joins again, and its clients\
          \ have to reconnect. Fix what the exception in its log names. If it names\
          \ neither the disk nor the network, set spec.version to the newest release\
          \ of its line. kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/UnrecoverableError.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member keeps losing\
          \ threads that it needs"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"UnrecoverableError\"\
        }) > 0"
      labels:
        severity: "critical"
    - alert: "ZookeeperReadOnlyMember"
      annotations:
        description: "Its clients may read old data, and cannot write. Check the network\
          \ between this member and the others. kubectl describe zkc has the evidence\
          \ and the next command."
        runbook_url: "docs/runbooks/ReadOnlyMember.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member is cut off\
          \ from the majority and only serves reads"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ReadOnlyMember\"\
        }) > 0"
      labels:
        severity: "critical"
    - alert: "ZookeeperConfigDrift"
      annotations:
        description: "The requested settings take effect at the next restart, whenever\
          \ that is. See what the operator waits for. To apply the settings now, restart\
          \ the member: kubectl annotate pod <pod> -n {{ $labels.namespace }} zookeeper.quorate.dev/restart=true.\
          \ kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/ConfigDrift.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member runs with\
          \ other settings than requested"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ConfigDrift\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperVersionRisk"
      annotations:
        description: "Known defects may lose data or stop the ensemble. Mixed releases\
          \ are only tested during an upgrade. Set spec.version to the newest release\
          \ of its line. kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/VersionRisk.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble runs\
          \ a release with known defects, or more than one release"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"VersionRisk\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperThrottlingActive"
      annotations:
        description: "Some clients wait longer than usual, or get errors. Find the\
          \ clients that cause the load. Observers can take reads off the voters.\
          \ kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/ThrottlingActive.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member delays its\
          \ clients, or refuses requests that are too large"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ThrottlingActive\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperPendingSyncs"
      annotations:
        description: "Clients that call sync wait, and so does everyone who needs\
          \ to read the latest write. Check the leader's disk and CPU, and whether\
          \ clients call sync more often than they need. kubectl describe zkc has\
          \ the evidence and the next command."
        runbook_url: "docs/runbooks/PendingSyncs.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member is slow\
          \ to answer sync requests"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"PendingSyncs\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperKilledForMemory"
      annotations:
        description: "It will end again as soon as it needs as much memory. Raise\
          \ the memory limit in spec.pod.resources. If the heap was full, raise spec.jvm.heap\
          \ as well. kubectl describe zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/KilledForMemory.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member ran out\
          \ of memory"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"KilledForMemory\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperDiskFull"
      annotations:
        description: "It stays down until there is space. The other members are likely\
          \ to follow, and with them the quorum. Raise size or maxSize in spec.storage;\
          \ the members keep running while their volumes grow. kubectl describe zkc\
          \ has the evidence and the next command."
        runbook_url: "docs/runbooks/DiskFull.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member stopped\
          \ because a volume is full"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"DiskFull\"\
        }) > 0"
      labels:
        severity: "critical"
    - alert: "ZookeeperPeerUnreachable"
      annotations:
        description: "It may drop out of the quorum although all members run. Look\
          \ for a NetworkPolicy that blocks the ports 2888 and 3888 between members,\
          \ or the addresses of nodes where kube-proxy masquerades (spec.networkPolicy.members);\
          \ then check the network between their nodes. kubectl describe zkc has the\
          \ evidence and the next command."
        runbook_url: "docs/runbooks/PeerUnreachable.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot reach\
          \ another member that is running"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"PeerUnreachable\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperProbeSlow"
      annotations:
        description: "Clients of this member wait as long as the probe. Check the\
          \ member's disk and CPU. If its own latencies are low, check the network\
          \ between clients and the member. kubectl describe zkc has the evidence\
          \ and the next command."
        runbook_url: "docs/runbooks/ProbeSlow.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member answers\
          \ the performance probe slowly"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ProbeSlow\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperClientsMissing"
      annotations:
        description: "Their sessions have ended, and with them their locks and registrations.\
          \ They may go on as if nothing had happened. Look at the logs of these clients,\
          \ and at what is between them and the members. Some never open another session,\
          \ and have to be restarted. kubectl describe zkc has the evidence and the\
          \ next command."
        runbook_url: "docs/runbooks/ClientsMissing.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: The ensemble misses\
          \ clients that did not come back after an interruption"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"ClientsMissing\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperDiskHangs"
      annotations:
        description: "It acknowledges no writes, so the ensemble tolerates one failure\
          \ fewer. Check its volume and its node. If the disk does not recover, delete\
          \ the pod while the other voters are synced, and keep its PVC. kubectl describe\
          \ zkc has the evidence and the next command."
        runbook_url: "docs/runbooks/DiskHangs.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot write\
          \ its transaction log, because its disk does not respond"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"DiskHangs\"\
        }) > 0"
      labels:
        severity: "warning"
    - alert: "ZookeeperRecordTooLarge"
      annotations:
        description: "The member cannot start or sync. If a majority is affected,\
          \ the ensemble has no leader. Raise jute.maxbuffer in spec.config to at\
          \ least the size of the record, and keep the volumes. kubectl describe zkc\
          \ has the evidence and the next command."
        runbook_url: "docs/runbooks/RecordTooLarge.md"
        summary: "{{ $labels.namespace }}/{{ $labels.cluster }}: A member cannot read\
          \ a transaction or a znode that is larger than jute.maxbuffer allows"
      expr: "max by (namespace, cluster) (quorate_cluster_problem{rule=\"RecordTooLarge\"\
        }) > 0"
      labels:
        severity: "critical"
