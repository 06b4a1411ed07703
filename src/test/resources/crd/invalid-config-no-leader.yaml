# with this value a server can follow, but cannot become the leader
# api server: accepted
# operator: spec.config.leader.maxConcurrentSnapSyncs: "0" is not an integer in the allowed range; use an integer from 1 to 999999999
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {leader.maxConcurrentSnapSyncs: "0"}
  storage: {data: {size: 10Gi}}
