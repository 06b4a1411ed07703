# api server: spec.pod.template: spec.pod.template in body must be of type object: "string"
# operator: spec.pod.template: is not an object; use a pod template with metadata and spec
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {template: none}
  storage: {data: {size: 10Gi}}
