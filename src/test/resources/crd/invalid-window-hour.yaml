# differs: only the operator parses cron expressions
# api server: accepted
# operator: spec.rollout.windows[0].schedule: "0 25 * * *" is not a valid cron expression; use a value such as "0 2 * * 6" (Saturdays at 02:00)
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {windows: [{schedule: "0 25 * * *", duration: 4h}]}
  storage: {data: {size: 10Gi}}
