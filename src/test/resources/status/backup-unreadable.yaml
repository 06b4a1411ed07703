---
conditions:
- type: "Ready"
  status: "False"
  reason: "BackupUnreadable"
  message: "backup nightly cannot be restored; no member was stopped. Pod zk-restore-trial\
    \ keeps retrying: it is encrypted with another key"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Stalled"
  status: "True"
  reason: "BackupUnreadable"
  message: "backup nightly cannot be restored; no member was stopped. Pod zk-restore-trial\
    \ keeps retrying: it is encrypted with another key"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
blocked:
- reason: "BackupUnreadable"
  message: "backup nightly cannot be restored; no member was stopped. Pod zk-restore-trial\
    \ keeps retrying: it is encrypted with another key"
  since: "2026-07-01T12:00:00Z"
  subject: "nightly"
