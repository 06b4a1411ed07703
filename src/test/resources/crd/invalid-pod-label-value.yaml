# api server: spec.pod.labels: invalid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit
# operator: spec.pod.labels.team: "a b" is not a valid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {labels: {team: "a b"}}
  storage: {data: {size: 10Gi}}
