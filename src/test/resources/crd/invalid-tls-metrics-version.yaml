# differs: the version may be the one that the ensemble already runs, which only the operator knows
# api server: accepted
# operator: spec.tls.metrics: requires ZooKeeper 3.10.0 or later, but spec.version is 3.9.7; remove the field, or upgrade to 3.10.0
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  tls: {clients: Required, metrics: Required}
  storage: {data: {size: 10Gi}}
