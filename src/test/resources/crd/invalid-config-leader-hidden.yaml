# the leader would not answer any client
# api server: accepted
# operator: spec.config.leaderServes: "no" stops the leader from answering the operator and the readiness probe; remove the key
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {leaderServes: "no"}
  storage: {data: {size: 10Gi}}
