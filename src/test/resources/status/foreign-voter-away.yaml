---
conditions:
- type: "Ready"
  status: "False"
  reason: "VoterNotSynced"
  message: "server.7=elsewhere:2888:3888:participant;elsewhere:2181 has a vote and\
    \ was not added by the operator; it does not say whether it is synced (it was\
    \ not asked yet); let the operator reach its port for clients, and allow srvr\
    \ there (4lw.commands.whitelist): 3 of 4 voters synced, majority is 3, may lose\
    \ 0; no other voter is restarted until it is synced or removed"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "QuorumAvailable"
  status: "True"
  reason: "LeaderElected"
  message: "zk-1 leads a majority; 3 of 4 voters synced, majority is 3, may lose 0"
  lastTransitionTime: "2026-07-01T11:59:00Z"
  observedGeneration: 4
- type: "Degraded"
  status: "True"
  reason: "VoterNotSynced"
  message: "3 of 4 voters synced, majority is 3, may lose 0; server.7: the operator\
    \ did not add it; it does not say whether it is synced (it was not asked yet);\
    \ let the operator reach its port for clients, and allow srvr there (4lw.commands.whitelist)"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "MembershipInSync"
  status: "False"
  reason: "ForeignMember"
  message: "server.7=elsewhere:2888:3888:participant;elsewhere:2181 was not added\
    \ by the operator, which leaves it alone; if it does not belong there, remove\
    \ it as the superuser (Secret zk-superuser): reconfig -remove 7"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Reconciling"
  status: "True"
  reason: "VoterNotSynced"
  message: "server.7=elsewhere:2888:3888:participant;elsewhere:2181 has a vote and\
    \ was not added by the operator; it does not say whether it is synced (it was\
    \ not asked yet); let the operator reach its port for clients, and allow srvr\
    \ there (4lw.commands.whitelist): 3 of 4 voters synced, majority is 3, may lose\
    \ 0; no other voter is restarted until it is synced or removed"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
quorum:
  voters: 4
  synced: 3
  majority: 3
  mayLose: 0
  leader: "zk-1"
  configVersion: "100000000"
  summary: "3/4, may lose 0"
blocked:
- reason: "VoterNotSynced"
  member: "server.7"
  message: "server.7=elsewhere:2888:3888:participant;elsewhere:2181 has a vote and\
    \ was not added by the operator; it does not say whether it is synced (it was\
    \ not asked yet); let the operator reach its port for clients, and allow srvr\
    \ there (4lw.commands.whitelist): 3 of 4 voters synced, majority is 3, may lose\
    \ 0; no other voter is restarted until it is synced or removed"
  since: "2026-07-01T12:00:00Z"
