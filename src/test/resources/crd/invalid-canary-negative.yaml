# api server: spec.rollout.canarySoakSeconds: spec.rollout.canarySoakSeconds in body should be greater than or equal to 0
# operator: spec.rollout.canarySoakSeconds: -1 is not between 0 and 86400; use a value in this range
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {canarySoakSeconds: -1}
  storage: {data: {size: 10Gi}}
