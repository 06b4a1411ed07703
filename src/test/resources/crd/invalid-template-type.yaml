# differs: the schema does not restrict this part of the template
# api server: accepted
# operator: spec.pod.template: contains a value of the wrong type for a pod template; compare the types with kubectl explain pod.spec
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {dnsPolicy: [x]}}
  storage: {data: {size: 10Gi}}
