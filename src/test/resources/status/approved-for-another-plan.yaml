---
conditions:
- type: "Ready"
  status: "False"
  reason: "WaitingForApproval"
  message: "the plan (status.plan, steps: 3) waits for approval: kubectl -n ns annotate\
    \ zkc/zk zookeeper.quorate.dev/approve=whs7d59qgl --overwrite --field-manager=flux-client-side-apply;\
    \ the annotation approves gfr7t5bwxk, which is another plan; next: 3 of 3 members\
    \ still have to restart; zk-0 is restarted: it runs revision 0ld0ld0ld0, not 5d7c9b41aa;\
    \ 3 of 3 voters synced, majority is 2, may lose 1"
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
  message: "the plan (status.plan, steps: 3) waits for approval: kubectl -n ns annotate\
    \ zkc/zk zookeeper.quorate.dev/approve=whs7d59qgl --overwrite --field-manager=flux-client-side-apply;\
    \ the annotation approves gfr7t5bwxk, which is another plan; next: 3 of 3 members\
    \ still have to restart; zk-0 is restarted: it runs revision 0ld0ld0ld0, not 5d7c9b41aa;\
    \ 3 of 3 voters synced, majority is 2, may lose 1"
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
    why: "zk-0 is restarted: it runs revision 0ld0ld0ld0, not 5d7c9b41aa"
    quorum: "3 of 3 voters synced, majority is 2, may lose 1; may lose 0 meanwhile;\
      \ afterwards the same"
  - number: 2
    action: "Restart"
    subject: "zk-2"
    why: "zk-2 is restarted: it runs revision 0ld0ld0ld0, not 5d7c9b41aa"
    quorum: "3 of 3 voters synced, majority is 2, may lose 1; may lose 0 meanwhile;\
      \ afterwards the same"
  - number: 3
    action: "Restart"
    subject: "zk-1"
    why: "zk-1 is restarted: it runs revision 0ld0ld0ld0, not 5d7c9b41aa"
    quorum: "3 of 3 voters synced, majority is 2, may lose 1; may lose 0 meanwhile;\
      \ afterwards the same; one election"
  more: 0
  outline:
  - "Restart zk-0 g7msvtm227"
  - "Restart zk-2 lcgc478dfx"
  - "Restart zk-1 qljbx2g6jg"
blocked:
- reason: "WaitingForApproval"
  message: "the plan (status.plan, steps: 3) waits for approval: kubectl -n ns annotate\
    \ zkc/zk zookeeper.quorate.dev/approve=whs7d59qgl --overwrite --field-manager=flux-client-side-apply;\
    \ the annotation approves gfr7t5bwxk, which is another plan"
  since: "2026-07-01T12:00:00Z"
