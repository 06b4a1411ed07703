# the time zone database has Europe/Berlin
# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {windows: [{schedule: 0 2 * * 6, duration: 4h, timeZone: europe/berlin}]}
  storage: {data: {size: 10Gi}}
