# EST ignores New York's daylight saving time
# api server: spec.rollout.windows[0].timeZone: rollout.windows.timeZone: abbreviations are ambiguous; use an IANA time zone name such as America/New_York
# operator: spec.rollout.windows[0].timeZone: unknown time zone "EST"; use an IANA name such as UTC or Europe/Berlin
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  rollout: {windows: [{schedule: "0 2 * * 6", duration: 4h, timeZone: EST}]}
  storage: {data: {size: 10Gi}}
