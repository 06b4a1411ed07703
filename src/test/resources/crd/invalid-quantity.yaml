# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.resources.limits.memory: "lots" is not a valid quantity; use a value such as 500m for cpu or 1Gi for memory
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {resources: {limits: {memory: lots}}}
  storage: {data: {size: 10Gi}}
