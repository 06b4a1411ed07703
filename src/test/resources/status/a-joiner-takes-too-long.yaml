---
conditions:
- type: "Ready"
  status: "False"
  reason: "AddingMember"
  message: "waiting for zk-3 to copy the leader's data before it joins: the server\
    \ is serving as follower (following - synchronization), but no leader has confirmed\
    \ that it is synced; this has taken longer than 900 s (spec.rollout.progressDeadlineSeconds);\
    \ to cancel a scale-up, restore the previous spec.replicas; the ensemble has 3\
    \ voters, and the spec requests 5; 3 of 3 voters synced, majority is 2, may lose\
    \ 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "MembershipInSync"
  status: "False"
  reason: "AddingMember"
  message: "the voters in the dynamic configuration are [1, 2, 3], but the spec requests\
    \ [1, 2, 3, 4, 5]"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Stalled"
  status: "True"
  reason: "JoiningTakesLong"
  message: "zk-3: waiting for zk-3 to copy the leader's data before it joins: the\
    \ server is serving as follower (following - synchronization), but no leader has\
    \ confirmed that it is synced; this has taken longer than 900 s (spec.rollout.progressDeadlineSeconds);\
    \ to cancel a scale-up, restore the previous spec.replicas"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
replicas: 4
ready: "3/5"
members:
- name: "zk-0"
  id: 1
  role: "Follower"
  state: "Synced"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: true
- name: "zk-1"
  id: 2
  role: "Leader"
  state: "Synced"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: true
- name: "zk-2"
  id: 3
  role: "Follower"
  state: "Synced"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: true
- name: "zk-3"
  id: 4
  role: "Follower"
  state: "Syncing"
  version: "3.9.5"
  revision: "5d7c9b41aa"
  ready: false
  message: "the server is serving as follower (following - synchronization), but no\
    \ leader has confirmed that it is synced"
- name: "zk-4"
  id: 5
  state: "Missing"
  ready: false
  message: "the member has not joined the ensemble yet"
rollout:
  revision: "5d7c9b41aa"
  updated: 4
  total: 5
blocked:
- reason: "JoiningTakesLong"
  member: "zk-3"
  message: "waiting for zk-3 to copy the leader's data before it joins: the server\
    \ is serving as follower (following - synchronization), but no leader has confirmed\
    \ that it is synced; this has taken longer than 900 s (spec.rollout.progressDeadlineSeconds);\
    \ to cancel a scale-up, restore the previous spec.replicas"
  since: "2026-07-01T12:00:00Z"
