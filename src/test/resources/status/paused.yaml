---
conditions:
- type: "Ready"
  status: "False"
  reason: "Paused"
  message: "spec.paused is true, nothing is changed; 3 of 3 voters synced, majority\
    \ is 2, may lose 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "Unknown"
  reason: "Paused"
  message: "objects and pods are not compared with the specification"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Paused"
  status: "True"
  reason: "Paused"
  message: "spec.paused is true: nothing is changed"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
rollout: null
