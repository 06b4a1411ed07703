---
conditions:
- type: "Ready"
  status: "False"
  reason: "MembersNotReady"
  message: "3 of 3 voters synced, majority is 2, may lose 1; zk-0: the pod is being\
    \ deleted"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Reconciling"
  status: "True"
  reason: "MembersNotReady"
  message: "3 of 3 voters synced, majority is 2, may lose 1; zk-0: the pod is being\
    \ deleted"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
readyReplicas: 2
ready: "2/3"
members:
- name: "zk-0"
  id: 1
  role: "Follower"
  state: "Terminating"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: false
  message: "the pod is being deleted"
blocked:
- reason: "PodTerminating"
  member: "zk-0"
  message: "the pod is being deleted"
  since: "2026-07-01T12:00:00Z"
