# api server: spec.pod.labels.team: Too long: may not be more than 63 bytes
# operator: spec.pod.labels.team: "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa…" is not a valid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {labels: {team: "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}}
  storage: {data: {size: 10Gi}}
