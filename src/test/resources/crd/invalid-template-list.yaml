# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template: contains a value of the wrong type for a pod template; compare the types with kubectl explain pod.spec
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: {name: zookeeper}}}
  storage: {data: {size: 10Gi}}
