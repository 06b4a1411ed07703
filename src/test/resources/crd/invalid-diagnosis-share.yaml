# api server: spec.diagnosis.thresholds: diagnosis.thresholds: values must not be negative, and percentages must be below 100, for example DiskFilling: 80
# operator: spec.diagnosis.thresholds.DiskFilling: 100.0 is not a valid threshold; use a number of at least 0 and less than 100, for example 75
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  diagnosis: {thresholds: {DiskFilling: 100}}
  storage: {data: {size: 10Gi}}
