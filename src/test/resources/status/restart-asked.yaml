---
conditions:
- type: "Ready"
  status: "False"
  reason: "RestartingMembers"
  message: "3 of 3 members still have to restart; restarting zk-0: a restart was requested\
    \ with the pod annotation zookeeper.quorate.dev/restart; 3 of 3 voters synced,\
    \ majority is 2, may lose 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "False"
  reason: "RestartRequested"
  message: "0 of 3 members have restarted since the restart was requested"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Reconciling"
  status: "True"
  reason: "RestartingMembers"
  message: "3 of 3 members still have to restart; restarting zk-0: a restart was requested\
    \ with the pod annotation zookeeper.quorate.dev/restart; 3 of 3 voters synced,\
    \ majority is 2, may lose 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
rollout:
  revision: "5d7c9b41aa"
  updated: 0
  total: 3
  reason: "RestartRequested"
  startedAt: "2026-07-01T12:00:00Z"
