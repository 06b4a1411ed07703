# api server: spec.diagnosis.thresholds: diagnosis.thresholds: values must not be negative, and percentages must be below 100, for example DiskFilling: 80
# operator: spec.diagnosis.thresholds.SlowLogDisk: -1.0 is not a valid threshold; use a number of at least 0, for example 20
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  diagnosis: {thresholds: {SlowLogDisk: -1}}
  storage: {data: {size: 10Gi}}
