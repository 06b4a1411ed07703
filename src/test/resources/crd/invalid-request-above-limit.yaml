# differs: CEL rules cannot read quantities that may be fractions
# api server: accepted
# operator: spec.pod.resources.requests.cpu: "1" exceeds the limit; lower the request or raise the limit
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {resources: {limits: {cpu: 500m}, requests: {cpu: "1"}}}
  storage: {data: {size: 10Gi}}
