# ZooKeeper uses pathStats.delay only if pathStats.enabled is true, and cannot schedule its task with 0
# api server: accepted
# operator: spec.config.pathStats.delay: "0" is below 1, the minimum when pathStats.enabled is set; use at least 1, or remove pathStats.enabled
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {pathStats.delay: "0", pathStats.enabled: "true"}
  storage: {data: {size: 10Gi}}
