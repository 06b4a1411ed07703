# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.jvm.heap: "2Gi" does not fit into the memory limit in spec.pod.resources; use at most 60% of the limit, or raise the limit
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {heap: 2Gi}
  pod: {resources: {limits: {memory: 1Gi}}}
  storage: {data: {size: 10Gi}}
