# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# ZooKeeper multiplies the limit by tickTime in a 32-bit integer, which would overflow
# operator: spec.config.initLimit: 2000000 ticks of 2000 ms overflow ZooKeeper's 32-bit timeout; use at most 1073741 (the value is a number of ticks, not milliseconds)
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {initLimit: "2000000"}
  storage: {data: {size: 10Gi}}
