# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.resources.requests.memory: "2Gi" exceeds the limit; lower the request or raise the limit
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {size: 10Gi}}
  pod: {resources: {limits: {memory: 1Gi}, requests: {memory: 2Gi}}}
