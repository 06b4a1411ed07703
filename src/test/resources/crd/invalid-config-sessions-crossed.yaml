# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.maxSessionTimeout: 30000 ms is less than minSessionTimeout, which is 60000 ms; raise maxSessionTimeout or lower minSessionTimeout (the defaults are 20 and 2 times tickTime)
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {minSessionTimeout: "60000", maxSessionTimeout: "30000"}
  storage: {data: {size: 10Gi}}
