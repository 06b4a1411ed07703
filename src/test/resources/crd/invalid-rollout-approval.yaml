# api server: spec.rollout.approval: Unsupported value: "Sometimes": supported values: "Automatic", "Manual"
# operator: spec.rollout.approval: "Sometimes" is not one of Automatic, Manual; correct or remove the value
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {approval: Sometimes}
  storage: {data: {size: 10Gi}}
