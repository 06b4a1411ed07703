# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# the default maxSessionTimeout is 20 ticks, or 40000 ms
# operator: spec.config.maxSessionTimeout: 40000 ms is less than minSessionTimeout, which is 60000 ms; raise maxSessionTimeout or lower minSessionTimeout (the defaults are 20 and 2 times tickTime)
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {minSessionTimeout: "60000"}
  storage: {data: {size: 10Gi}}
