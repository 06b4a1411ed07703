# api server: accepted
# operator: accepted
# warning: SpecWarning spec.jvm.heap: is more than 80% of the memory limit in spec.pod.resources, so members may be OOMKilled; use at most 60% of the limit, or raise the limit
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {heap: 900Mi}
  pod: {resources: {limits: {memory: 1Gi}}}
  storage: {data: {size: 10Gi}}
