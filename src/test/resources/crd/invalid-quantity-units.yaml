# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# units and commas that are common outside Kubernetes
# operator: spec.pod.resources.limits.memory: "1GB" is not a valid quantity; use a value such as 500m for cpu or 1Gi for memory
# operator: spec.pod.resources.requests.cpu: "0,5" is not a valid quantity; use a value such as 500m for cpu or 1Gi for memory
# operator: spec.pod.resources.requests.memory: "1 Gi" is not a valid quantity; use a value such as 500m for cpu or 1Gi for memory
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {resources: {limits: {memory: 1GB}, requests: {memory: 1 Gi, cpu: "0,5"}}}
  storage: {data: {size: 10Gi}}
