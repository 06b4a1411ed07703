# api server: metadata.name: must be valid as a Service name; use lowercase letters, digits and dashes, and start with a letter
# operator: metadata.name: "1zk" cannot be used in Service names and host names; use lowercase letters, digits and dashes (no dots), and start with a letter
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: 1zk
  namespace: default
spec:
  storage: {data: {size: 10Gi}}
