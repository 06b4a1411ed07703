---
conditions:
- type: "Ready"
  status: "False"
  reason: "InvalidSpec"
  message: "spec.replicas: 4 voters tolerate no more failures than 3; write 3 or 5;\
    \ the operator changes nothing: too few of the 3 voters are serving (a quorum\
    \ needs 2)"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "QuorumAvailable"
  status: "False"
  reason: "QuorumLost"
  message: "too few of the 3 voters are serving (a quorum needs 2)"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Degraded"
  status: "True"
  reason: "QuorumLost"
  message: "too few of the 3 voters are serving (a quorum needs 2)"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "MembershipInSync"
  status: "Unknown"
  reason: "InvalidSpec"
  message: "the desired members are unknown because the spec is invalid"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "False"
  reason: "InvalidSpec"
  message: "the spec was rejected, so the operator changes nothing"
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
    \ the operator changes nothing until you correct the spec"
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
  message: "the server is serving as follower (following - broadcast), but no leader\
    \ has confirmed that it is synced"
blocked:
- reason: "InvalidSpec"
  message: "spec.replicas: 4 voters tolerate no more failures than 3; write 3 or 5"
  since: "2026-07-01T12:00:00Z"
  subject: "spec.replicas"
rollout: null
