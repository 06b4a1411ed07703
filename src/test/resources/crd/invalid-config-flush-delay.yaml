# every write would wait longer than a leader waits for its followers
# api server: accepted
# operator: spec.config.flushDelay: a write would wait 10000 ms before it is flushed to disk, but the leader disconnects members that do not respond within 10000 ms (syncLimit times tickTime); use a smaller value such as 10
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {flushDelay: "30000"}
  storage: {data: {size: 10Gi}}
