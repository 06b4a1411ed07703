# api server: spec.diagnosis.thresholds: diagnosis.thresholds: a key is not a rule with a threshold; use a rule from docs/reference/diagnostic-rules.md, such as SlowLogDisk
# operator: spec.diagnosis.thresholds.NoQuorum: this rule has no threshold; remove the entry; rules with a threshold are AuthFailures, ConnectionChurn, ConnectionImbalance, ConnectionLimit, ContainerRestarted, DataDivergence, DataTooLarge, DiskFilling, EphemeralSurge, FileDescriptors, HeapFilling, HeapPressure, LaggingMember, LeaderFlapping, LongPauses, OversizeData, PendingSyncs, ProbeSlow, ProcessorLimit, QuotaNearlyUsed, RequestQueue, SaslLoginFailures, SessionsExpiring, SlowElection, SlowLogDisk, SlowReads, SlowSnapshots, SlowSync, SlowWrites, SyncLoops, ThrottlingActive, TooManyNodes, TooManyWatches, UnrecoverableError, WatchStorm, ZxidRollOver
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  diagnosis: {thresholds: {NoQuorum: 1}}
  storage: {data: {size: 10Gi}}
