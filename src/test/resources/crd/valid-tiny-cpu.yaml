# api server: accepted
# operator: accepted
# warning: SpecWarning spec.pod.resources.limits.cpu: is less than 50m, so members may not answer heartbeats in time; raise or remove the CPU limit
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {resources: {limits: {cpu: 1m}}}
  storage: {data: {size: 10Gi}}
