# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {windows: [{schedule: "0 2 * * 6", duration: 4h, timeZone: Europe/Berlin}, {schedule: "30 23 1-7 * *", duration: 1h30m}]}
  storage: {data: {size: 10Gi}}
