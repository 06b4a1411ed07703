# running: 3.10.0
# differs: only the operator knows which version the members run
# api server: accepted
# operator: spec.version: members run 3.10.0, and a downgrade to 3.8.6 skips a minor version; downgrade one minor version at a time, or keep 3.10.0
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.8.6
  storage: {data: {size: 10Gi}}
