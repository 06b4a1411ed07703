---
conditions:
- type: "Ready"
  status: "False"
  reason: "CanaryRegressed"
  message: "2 of 3 members still have to restart; zk-0: container restarts: 1 on zk-0,\
    \ compared with 0 on zk-1, 0 on zk-2; the rollout of revision 5d7c9b41aa is stopped.\
    \ Revert the spec, or continue anyway: kubectl annotate pod zk-0 -n ns zookeeper.quorate.dev/canary=accepted;\
    \ 3 of 3 voters synced, majority is 2, may lose 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "False"
  reason: "ConfigurationChanged"
  message: "1 of 3 members run revision 5d7c9b41aa"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Stalled"
  status: "True"
  reason: "CanaryRegressed"
  message: "zk-0: container restarts: 1 on zk-0, compared with 0 on zk-1, 0 on zk-2;\
    \ the rollout of revision 5d7c9b41aa is stopped. Revert the spec, or continue\
    \ anyway: kubectl annotate pod zk-0 -n ns zookeeper.quorate.dev/canary=accepted"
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
  reason: "CanaryRegressed"
  startedAt: "2026-07-01T12:00:00Z"
blocked:
- reason: "CanaryRegressed"
  member: "zk-0"
  message: "container restarts: 1 on zk-0, compared with 0 on zk-1, 0 on zk-2; the\
    \ rollout of revision 5d7c9b41aa is stopped. Revert the spec, or continue anyway:\
    \ kubectl annotate pod zk-0 -n ns zookeeper.quorate.dev/canary=accepted"
  since: "2026-07-01T12:00:00Z"
estimates:
  writePauseMillis: 600
  memberRestartSeconds: 6
  memberJoinSeconds: 6
  rollingRestartSeconds: 78
  source: "DataSize"
