---
conditions:
- type: "Ready"
  status: "False"
  reason: "WaitingForApproval"
  message: "the plan in status.plan (steps: 3) needs your approval: kubectl -n ns\
    \ annotate zkc/zk zookeeper.quorate.dev/approve=whs7d59qgl --overwrite --field-manager=flux-client-side-apply;\
    \ next: 3 of 3 members still have to restart; restarting zk-0: it runs revision\
    \ 0ld0ld0ld0 instead of 5d7c9b41aa; 3 of 3 voters synced, majority is 2, may lose\
    \ 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "False"
  reason: "ConfigurationChanged"
  message: "0 of 3 members run revision 5d7c9b41aa"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Reconciling"
  status: "True"
  reason: "WaitingForApproval"
  message: "the plan in status.plan (steps: 3) needs your approval: kubectl -n ns\
    \ annotate zkc/zk zookeeper.quorate.dev/approve=whs7d59qgl --overwrite --field-manager=flux-client-side-apply;\
    \ next: 3 of 3 members still have to restart; restarting zk-0: it runs revision\
    \ 0ld0ld0ld0 instead of 5d7c9b41aa; 3 of 3 voters synced, majority is 2, may lose\
    \ 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
members:
- name: "zk-0"
  id: 1
  role: "Follower"
  state: "Synced"
  version: "3.9.5"
  revision: "0ld0ld0ld0"
  ready: true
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
  updated: 0
  total: 3
  reason: "ConfigurationChanged"
  startedAt: "2026-07-01T12:00:00Z"
plan:
  hash: "whs7d59qgl"
  approval: "Outdated"
  done: 0
  steps:
  - number: 1
    action: "Restart"
    subject: "zk-0"
    why: "restarting zk-0: it runs revision 0ld0ld0ld0 instead of 5d7c9b41aa"
    quorum: "3 of 3 voters synced, majority is 2, may lose 1; may lose 0 during the\
      \ step; afterward unchanged"
  - number: 2
    action: "Restart"
    subject: "zk-2"
    why: "restarting zk-2: it runs revision 0ld0ld0ld0 instead of 5d7c9b41aa"
    quorum: "3 of 3 voters synced, majority is 2, may lose 1; may lose 0 during the\
      \ step; afterward unchanged"
  - number: 3
    action: "Restart"
    subject: "zk-1"
    why: "restarting zk-1: it runs revision 0ld0ld0ld0 instead of 5d7c9b41aa"
    quorum: "3 of 3 voters synced, majority is 2, may lose 1; may lose 0 during the\
      \ step; afterward unchanged; causes one leader election"
  more: 0
  outline:
  - "Restart zk-0 g7msvtm227"
  - "Restart zk-2 lcgc478dfx"
  - "Restart zk-1 qljbx2g6jg"
blocked:
- reason: "WaitingForApproval"
  message: "the plan in status.plan (steps: 3) needs your approval: kubectl -n ns\
    \ annotate zkc/zk zookeeper.quorate.dev/approve=whs7d59qgl --overwrite --field-manager=flux-client-side-apply"
  since: "2026-07-01T12:00:00Z"
