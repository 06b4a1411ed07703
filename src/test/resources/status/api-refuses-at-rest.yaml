---
conditions:
- type: "Ready"
  status: "False"
  reason: "ApiRefused"
  message: "apply Service zk-client: 403 services is forbidden"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "False"
  reason: "ApiRefused"
  message: "apply Service zk-client: 403 services is forbidden"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Stalled"
  status: "True"
  reason: "ApiRefused"
  message: "apply Service zk-client: 403 services is forbidden"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
blocked:
- reason: "ApiRefused"
  message: "apply Service zk-client: 403 services is forbidden"
  since: "2026-07-01T12:00:00Z"
