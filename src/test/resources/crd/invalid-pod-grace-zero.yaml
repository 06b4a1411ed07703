# api server: spec.pod.terminationGracePeriodSeconds: spec.pod.terminationGracePeriodSeconds in body should be greater than or equal to 10
# operator: spec.pod.terminationGracePeriodSeconds: 0 is not between 10 and 3600; use a value in this range
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {terminationGracePeriodSeconds: 0}
  storage: {data: {size: 10Gi}}
