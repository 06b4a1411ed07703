# api server: accepted
# operator: accepted
# warning: SpecWarning spec.config.minSessionTimeout: 3000 ms is less than two ticks, so sessions of healthy clients may expire; use at least 2 times tickTime
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {tickTime: "2000", minSessionTimeout: "3000"}
  storage: {data: {size: 10Gi}}
