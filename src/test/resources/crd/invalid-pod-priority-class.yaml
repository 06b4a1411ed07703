# api server: spec.pod.priorityClassName: invalid object name; use lowercase letters, digits, dashes and dots
# operator: spec.pod.priorityClassName: "Very High" is not a valid object name; use lowercase letters, digits, dashes and dots
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {priorityClassName: "Very High"}
  storage: {data: {size: 10Gi}}
