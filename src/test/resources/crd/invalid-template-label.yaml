# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.metadata.labels.zookeeper.quorate.dev/cluster: is reserved for the operator or Kubernetes; remove it or use a different key
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {metadata: {labels: {zookeeper.quorate.dev/cluster: other}}}
  storage: {data: {size: 10Gi}}
