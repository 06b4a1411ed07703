---
conditions:
- type: "Ready"
  status: "False"
  reason: "NameConflict"
  message: "StatefulSet zk belongs to other; rename one of the two clusters"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "QuorumAvailable"
  status: "False"
  reason: "Forming"
  message: "the first quorum has not served yet"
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
  message: "no member says that it leads"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "Unknown"
  reason: "NameConflict"
  message: "objects and pods are not compared with the specification"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Paused"
  status: "False"
  reason: "AsExpected"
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
  reason: "NameConflict"
  message: "StatefulSet zk belongs to other; rename one of the two clusters"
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
blocked:
- reason: "NameConflict"
  message: "StatefulSet zk belongs to other; rename one of the two clusters"
  since: "2026-07-01T12:00:00Z"
version: null
formed: null
rollout: null
