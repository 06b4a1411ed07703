# api server: spec.rollout.windows[0].schedule: rollout.windows.schedule: must be a cron expression with five fields, for example "0 2 * * 6" (Saturdays at 02:00)
# operator: spec.rollout.windows[0].schedule: "every night" is not a valid cron expression; use a value such as "0 2 * * 6" (Saturdays at 02:00)
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {windows: [{schedule: "every night", duration: 4h}]}
  storage: {data: {size: 10Gi}}
