# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {windows: [{schedule: "@weekly", duration: 4h}]}
  storage: {data: {size: 10Gi}}
