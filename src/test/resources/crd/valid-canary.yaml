# the first restarted voter must stay healthy for a minute
# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {canarySoakSeconds: 60}
  storage: {data: {size: 10Gi}}
