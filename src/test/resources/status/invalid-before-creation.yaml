---
conditions:
- type: "Ready"
  status: "False"
  reason: "InvalidSpec"
  message: "spec.replicas: 4 voters tolerate no more failures than 3; write 3 or 5;\
    \ the ensemble is left alone: no quorum has ever served, and none is made"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "QuorumAvailable"
  status: "False"
  reason: "InvalidSpec"
  message: "no quorum has ever served, and none is made"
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
    \ nothing is changed until the specification is corrected"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "DiagnosisClear"
  status: "Unknown"
  reason: "NotExamined"
  message: "it has not been looked at for long enough yet"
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
version: null
formed: null
quorum: null
rollout: null
