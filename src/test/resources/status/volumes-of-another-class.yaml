---
conditions:
- type: "Ready"
  status: "False"
  reason: "VolumeClassDiffers"
  message: "spec.storage.data.storageClassName is fast, but zk-0, zk-1, zk-2 have\
    \ PVCs with StorageClass standard; the StorageClass of a PVC cannot be changed,\
    \ so replace these members one at a time, the leader last; next: kubectl annotate\
    \ pod zk-0 -n ns --overwrite zookeeper.quorate.dev/replace=true"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "UpToDate"
  status: "False"
  reason: "VolumeClassDiffers"
  message: "spec.storage.data.storageClassName is fast, but zk-0, zk-1, zk-2 have\
    \ PVCs with StorageClass standard; the StorageClass of a PVC cannot be changed,\
    \ so replace these members one at a time, the leader last; next: kubectl annotate\
    \ pod zk-0 -n ns --overwrite zookeeper.quorate.dev/replace=true"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
- type: "Stalled"
  status: "True"
  reason: "VolumeClassDiffers"
  message: "spec.storage.data.storageClassName is fast, but zk-0, zk-1, zk-2 have\
    \ PVCs with StorageClass standard; the StorageClass of a PVC cannot be changed,\
    \ so replace these members one at a time, the leader last; next: kubectl annotate\
    \ pod zk-0 -n ns --overwrite zookeeper.quorate.dev/replace=true"
  lastTransitionTime: "2026-07-01T12:00:00Z"
  observedGeneration: 4
blocked:
- reason: "VolumeClassDiffers"
  message: "spec.storage.data.storageClassName is fast, but zk-0, zk-1, zk-2 have\
    \ PVCs with StorageClass standard; the StorageClass of a PVC cannot be changed,\
    \ so replace these members one at a time, the leader last; next: kubectl annotate\
    \ pod zk-0 -n ns --overwrite zookeeper.quorate.dev/replace=true"
  since: "2026-07-01T12:00:00Z"
