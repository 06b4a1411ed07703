---
conditions:
- type: "Ready"
  status: "False"
  reason: "QuorumLost"
  message: "no majority of 3 (2 needed) serves; zk-0: the server runs, but has not\
    \ found a leader; zk-1: its volume is empty; it copies the data from a leader\
    \ before it votes; zk-2: its volume is empty; it copies the data from a leader\
    \ before it votes; 2 of 3 voters have lost their data, so nobody can lead before\
    \ their volumes are back. If these are lost for good, see what is left: kubectl\
    \ zk recover zk -n ns"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "QuorumAvailable"
  status: "False"
  reason: "QuorumLost"
  message: "no majority of 3 (2 needed) serves; 2 of 3 voters have lost their data,\
    \ so nobody can lead before their volumes are back. If these are lost for good,\
    \ see what is left: kubectl zk recover zk -n ns"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Degraded"
  status: "False"
  reason: "QuorumLost"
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
  status: "True"
  reason: "UpToDate"
  message: ""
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
  reason: "QuorumLost"
  message: "no majority of 3 (2 needed) serves; zk-0: the server runs, but has not\
    \ found a leader; zk-1: its volume is empty; it copies the data from a leader\
    \ before it votes; zk-2: its volume is empty; it copies the data from a leader\
    \ before it votes; 2 of 3 voters have lost their data, so nobody can lead before\
    \ their volumes are back. If these are lost for good, see what is left: kubectl\
    \ zk recover zk -n ns"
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
  message: "it has not been looked at for long enough yet"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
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
  state: "Electing"
  revision: "5d7c9b41aa"
  ready: false
  message: "the server runs, but has not found a leader"
- name: "zk-1"
  id: 2
  state: "Syncing"
  revision: "5d7c9b41aa"
  ready: false
  message: "its volume is empty; it copies the data from a leader before it votes"
- name: "zk-2"
  id: 3
  state: "Syncing"
  revision: "5d7c9b41aa"
  ready: false
  message: "its volume is empty; it copies the data from a leader before it votes"
blocked:
- reason: "MemberElecting"
  member: "zk-0"
  message: "the server runs, but has not found a leader"
  since: "2026-07-01T12:00:00Z"
- reason: "MemberSyncing"
  member: "zk-1"
  message: "its volume is empty; it copies the data from a leader before it votes"
  since: "2026-07-01T12:00:00Z"
- reason: "MemberSyncing"
  member: "zk-2"
  message: "its volume is empty; it copies the data from a leader before it votes"
  since: "2026-07-01T12:00:00Z"
version: null
formed: null
