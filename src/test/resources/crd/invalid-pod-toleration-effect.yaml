# api server: spec.pod.tolerations: pod.tolerations: effect must be NoSchedule, PreferNoSchedule or NoExecute; omit effect to match all
# operator: spec.pod.tolerations: "Never" is not a valid taint effect; use NoSchedule, PreferNoSchedule or NoExecute, or omit effect to match all effects
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {tolerations: [{effect: Never}]}
  storage: {data: {size: 10Gi}}
