---
conditions:
- type: "Ready"
  status: "False"
  reason: "InvalidSpec"
  message: "spec.replicas: 4 voters tolerate no more failures than 3; write 3 or 5;\
    \ the operator changes nothing: the ensemble cannot form until you correct the\
    \ spec"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "QuorumAvailable"
  status: "False"
  reason: "InvalidSpec"
  message: "the ensemble cannot form until you correct the spec"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Degraded"
  status: "False"
  reason: "InvalidSpec"
  message: ""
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
- type: "Reconciling"
  status: "False"
  reason: "AsExpected"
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
- type: "DiagnosisClear"
  status: "Unknown"
  reason: "NotExamined"
  message: "the operator has not collected enough samples"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
replicas: 0
readyReplicas: 0
ready: "0/?"
leaderHistory: []
members: []
blocked:
- reason: "InvalidSpec"
  message: "spec.replicas: 4 voters tolerate no more failures than 3; write 3 or 5"
  since: "2026-07-01T12:00:00Z"
  subject: "spec.replicas"
version: null
formed: null
quorum: null
rollout: null
