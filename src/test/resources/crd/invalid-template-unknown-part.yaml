# differs: the schema does not restrict this part of the template
# api server: accepted
# operator: spec.pod.template.replicas: cannot be set in the pod template; remove it
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {}, replicas: 3}
  storage: {data: {size: 10Gi}}
