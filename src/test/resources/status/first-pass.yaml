---
conditions:
- type: "Ready"
  status: "False"
  reason: "Forming"
  message: "waiting for the first quorum of 3 voters; zk-0: the pod does not exist;\
    \ zk-1: the pod does not exist; zk-2: the pod does not exist"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "QuorumAvailable"
  status: "False"
  reason: "Forming"
  message: "the first quorum has not formed yet"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Degraded"
  status: "False"
  reason: "Forming"
  message: ""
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
  reason: "PodMissing"
  message: "no member has a pod"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Paused"
  status: "False"
  reason: "AsExpected"
  message: ""
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Reconciling"
  status: "True"
  reason: "Forming"
  message: "waiting for the first quorum of 3 voters; zk-0: the pod does not exist;\
    \ zk-1: the pod does not exist; zk-2: the pod does not exist"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Stalled"
  status: "False"
  reason: "AsExpected"
  message: ""
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "DiagnosisClear"
  status: "Unknown"
  reason: "NotExamined"
  message: "the operator has not collected enough samples"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
replicas: 0
readyReplicas: 0
ready: "0/3"
quorum:
  voters: 3
  majority: 2
  summary: "?/3, no leader seen"
leaderHistory: []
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
  state: "Missing"
  ready: false
  message: "the pod does not exist"
rollout:
  revision: "5d7c9b41aa"
  updated: 0
  total: 3
blocked:
- reason: "PodMissing"
  member: "zk-0"
  message: "the pod does not exist"
  since: "2026-07-01T12:00:00Z"
- reason: "PodMissing"
  member: "zk-1"
  message: "the pod does not exist"
  since: "2026-07-01T12:00:00Z"
- reason: "PodMissing"
  member: "zk-2"
  message: "the pod does not exist"
  since: "2026-07-01T12:00:00Z"
version: null
formed: null
