---
conditions:
- type: "Ready"
  status: "False"
  reason: "RestartingMembers"
  message: "2 of 3 members still have to restart; zk-0: this member is the canary\
    \ for revision 5d7c9b41aa and must stay healthy until 2026-07-01T12:13:20Z (spec.rollout.canarySoakSeconds\
    \ is 1800); 3 of 3 voters synced, majority is 2, may lose 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "False"
  reason: "ConfigurationChanged"
  message: "1 of 3 members run revision 5d7c9b41aa"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Reconciling"
  status: "True"
  reason: "RestartingMembers"
  message: "2 of 3 members still have to restart; zk-0: this member is the canary\
    \ for revision 5d7c9b41aa and must stay healthy until 2026-07-01T12:13:20Z (spec.rollout.canarySoakSeconds\
    \ is 1800); 3 of 3 voters synced, majority is 2, may lose 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
members:
- name: "zk-1"
  id: 2
  role: "Leader"
  state: "Synced"
  version: "3.9.5"
  revision: "0ld0ld0ld0"
  ready: true
- name: "zk-2"
  id: 3
  role: "Follower"
  state: "Synced"
  version: "3.9.5"
  revision: "0ld0ld0ld0"
  ready: true
rollout:
  revision: "5d7c9b41aa"
  updated: 1
  total: 3
  reason: "CanarySoaking"
  startedAt: "2026-07-01T12:00:00Z"
blocked:
- reason: "CanarySoaking"
  member: "zk-0"
  message: "this member is the canary for revision 5d7c9b41aa and must stay healthy\
    \ until 2026-07-01T12:13:20Z (spec.rollout.canarySoakSeconds is 1800)"
  since: "2026-07-01T12:00:00Z"
estimates:
  writePauseMillis: 600
  memberRestartSeconds: 6
  memberJoinSeconds: 6
  rollingRestartSeconds: 1818
  source: "DataSize"
