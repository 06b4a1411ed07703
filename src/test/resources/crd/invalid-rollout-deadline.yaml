# api server: spec.rollout.progressDeadlineSeconds: spec.rollout.progressDeadlineSeconds in body should be greater than or equal to 60
# operator: spec.rollout.progressDeadlineSeconds: 5 is not between 60 and 86400; use a value in this range
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {progressDeadlineSeconds: 5}
  storage: {data: {size: 10Gi}}
