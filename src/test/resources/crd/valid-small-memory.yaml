# api server: accepted
# operator: accepted
# warning: SpecWarning spec.pod.resources.limits.memory: is less than 256Mi, so members may be OOMKilled even with little data; use a value such as 1Gi
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {resources: {limits: {memory: 128Mi}}}
  storage: {data: {size: 10Gi}}
