# api server: spec.rollout.windows: rollout.windows: duration must be from 1m to 168h, for example 4h or 1h30m
# operator: spec.rollout.windows[0].duration: "200h" is not a duration from 1m to 168h; use a value such as 4h or 1h30m
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {size: 10Gi}}
  rollout: {windows: [{schedule: "0 2 * * 6", duration: 200h}]}
