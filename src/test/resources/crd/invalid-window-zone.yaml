# differs: only the operator has the time zone database
# api server: accepted
# operator: spec.rollout.windows[0].timeZone: unknown time zone "Mars/Base"; use an IANA name such as UTC or Europe/Berlin
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {windows: [{schedule: "0 2 * * 6", duration: 4h, timeZone: Mars/Base}]}
  storage: {data: {size: 10Gi}}
