---
conditions:
- type: "Ready"
  status: "False"
  reason: "Paused"
  message: "spec.paused is true, so the operator changes nothing, except to retain\
    \ PVCs; 3 of 3 voters synced, majority is 2, may lose 1"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "Unknown"
  reason: "Paused"
  message: "the operator has not compared the objects and pods with the spec; see\
    \ the Ready condition"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Paused"
  status: "True"
  reason: "Paused"
  message: "spec.paused is true, so the operator changes nothing, except to retain\
    \ PVCs"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
rollout: null
