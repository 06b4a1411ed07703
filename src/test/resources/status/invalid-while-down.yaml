---
conditions:
- type: "Ready"
  status: "False"
  reason: "InvalidSpec"
  message: "spec.replicas: 4 voters tolerate no more failures than 3; write 3 or 5;\
    \ the ensemble is left alone: no majority of 3 (2 needed) serves"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "QuorumAvailable"
  status: "False"
  reason: "QuorumLost"
  message: "no majority of 3 (2 needed) serves"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Degraded"
  status: "True"
  reason: "QuorumLost"
  message: "no majority of 3 (2 needed) serves"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "MembershipInSync"
  status: "Unknown"
  reason: "InvalidSpec"
  message: "the specification does not say who is wanted"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "False"
  reason: "InvalidSpec"
  message: "this specification was refused, so nothing is changed"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Paused"
  status: "Unknown"
  reason: "InvalidSpec"
  message: ""
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Stalled"
  status: "True"
  reason: "InvalidSpec"
  message: "spec.replicas: 4 voters tolerate no more failures than 3; write 3 or 5;\
    \ nothing is changed until the specification is corrected"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
replicas: 1
readyReplicas: 0
ready: "0/3"
quorum:
  voters: 3
  majority: 2
  summary: "?/3, no leader seen"
leaderHistory:
- time: "2026-07-01T12:00:00Z"
  from: "zk-1"
  cause: "quorum was lost"
- time: "2026-07-01T11:59:00Z"
  to: "zk-1"
  epoch: 3
  cause: "first leader that was seen"
members:
- name: "zk-2"
  id: 3
  role: "Follower"
  state: "Syncing"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: false
  message: "serves as follower (following - broadcast), but no leader confirms that\
    \ it is synced"
blocked:
- reason: "InvalidSpec"
  message: "spec.replicas: 4 voters tolerate no more failures than 3; write 3 or 5"
  since: "2026-07-01T12:00:00Z"
rollout: null
