# api server: spec.pod.labels: invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/
# operator: spec.pod.labels: "my team" is not a valid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {labels: {"my team": a}}
  storage: {data: {size: 10Gi}}
