# api server: spec.replicas: spec.replicas in body must be of type integer: "string"
# api server: .spec.replicas: .spec.replicas accessor error: three is of the type string, expected int64
# operator: spec.replicas: "three" is not an integer; correct or remove the value
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  replicas: three
  storage: {data: {size: 10Gi}}
