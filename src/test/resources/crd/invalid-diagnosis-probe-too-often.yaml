# api server: spec.diagnosis.performanceProbe.intervalSeconds: spec.diagnosis.performanceProbe.intervalSeconds in body should be greater than or equal to 5
# operator: spec.diagnosis.performanceProbe.intervalSeconds: 1 is not between 5 and 3600; use a value in this range
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  diagnosis: {performanceProbe: {enabled: true, intervalSeconds: 1}}
  storage: {data: {size: 10Gi}}
