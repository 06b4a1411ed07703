# api server: spec.diagnosis.thresholds: diagnosis.thresholds: a key is not a rule with a threshold; use a rule from docs/reference/diagnostic-rules.md, such as SlowLogDisk
# operator: spec.diagnosis.thresholds.D11: no diagnostic rule has this name; use SlowLogDisk
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  diagnosis: {thresholds: {D11: 5}}
  storage: {data: {size: 10Gi}}
