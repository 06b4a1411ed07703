---
conditions:
- type: "Ready"
  status: "False"
  reason: "Paused"
  message: "spec.paused is true, so the operator changes nothing, except to retain\
    \ PVCs; no member reports that it is the leader"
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
  reason: "MembershipUnknown"
  message: "no member reports that it is the leader"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "Unknown"
  reason: "Paused"
  message: "the operator has not compared the objects and pods with the spec; see\
    \ the Ready condition"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Paused"
  status: "True"
  reason: "Paused"
  message: "spec.paused is true, so the operator changes nothing, except to retain\
    \ PVCs"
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
- name: "zk-0"
  id: 1
  state: "Missing"
  ready: false
  message: "the pod does not exist"
- name: "zk-1"
  id: 2
  state: "Missing"
  ready: false
  message: "the pod does not exist"
- name: "zk-2"
  id: 3
  role: "Follower"
  state: "Syncing"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: false
  message: "the server is serving as follower (following - broadcast), but no leader\
    \ has confirmed that it is synced"
rollout: null
