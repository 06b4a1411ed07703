# differs: only the operator checks whether the date exists
# api server: accepted
# operator: spec.rollout.windows[0].schedule: "0 2 30 2 *" never matches, because that date does not exist; use a value such as "0 2 * * 6" (Saturdays at 02:00)
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {windows: [{schedule: "0 2 30 2 *", duration: 4h}]}
  storage: {data: {size: 10Gi}}
