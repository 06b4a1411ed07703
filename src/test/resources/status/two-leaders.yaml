---
conditions:
- type: "Ready"
  status: "Unknown"
  reason: "QuorumUnknown"
  message: "3 of 3 voters may serve, majority is 2, but the operator cannot tell (members\
    \ [2, 3] claim to lead at the same time); zk-0: serves as follower (following\
    \ - broadcast), but no leader confirms that it is synced; zk-1: serves as leader\
    \ (leading - broadcast), but no leader confirms that it is synced; zk-2: serves\
    \ as leader (leading - broadcast), but no leader confirms that it is synced"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "QuorumAvailable"
  status: "Unknown"
  reason: "QuorumUnknown"
  message: "3 of 3 voters may serve, majority is 2, but the operator cannot tell:\
    \ members [2, 3] claim to lead at the same time"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Degraded"
  status: "Unknown"
  reason: "QuorumUnknown"
  message: "3 of 3 voters may serve, majority is 2, but the operator cannot tell:\
    \ members [2, 3] claim to lead at the same time"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "MembershipInSync"
  status: "Unknown"
  reason: "MembershipUnknown"
  message: "members [2, 3] claim to lead at the same time"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Reconciling"
  status: "True"
  reason: "QuorumUnknown"
  message: "3 of 3 voters may serve, majority is 2, but the operator cannot tell (members\
    \ [2, 3] claim to lead at the same time); zk-0: serves as follower (following\
    \ - broadcast), but no leader confirms that it is synced; zk-1: serves as leader\
    \ (leading - broadcast), but no leader confirms that it is synced; zk-2: serves\
    \ as leader (leading - broadcast), but no leader confirms that it is synced"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
readyReplicas: 0
ready: "0/3"
quorum:
  voters: 3
  majority: 2
  summary: "?/3, no leader seen"
members:
- name: "zk-0"
  id: 1
  role: "Follower"
  state: "Syncing"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: false
  message: "serves as follower (following - broadcast), but no leader confirms that\
    \ it is synced"
- name: "zk-1"
  id: 2
  role: "Leader"
  state: "Syncing"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: false
  message: "serves as leader (leading - broadcast), but no leader confirms that it\
    \ is synced"
- name: "zk-2"
  id: 3
  role: "Leader"
  state: "Syncing"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: false
  message: "serves as leader (leading - broadcast), but no leader confirms that it\
    \ is synced"
blocked:
- reason: "MemberSyncing"
  member: "zk-0"
  message: "serves as follower (following - broadcast), but no leader confirms that\
    \ it is synced"
  since: "2026-07-01T12:00:00Z"
- reason: "MemberSyncing"
  member: "zk-1"
  message: "serves as leader (leading - broadcast), but no leader confirms that it\
    \ is synced"
  since: "2026-07-01T12:00:00Z"
- reason: "MemberSyncing"
  member: "zk-2"
  message: "serves as leader (leading - broadcast), but no leader confirms that it\
    \ is synced"
  since: "2026-07-01T12:00:00Z"
