# api server: spec.replicas: spec.replicas in body must be of type integer: "number"
# api server: .spec.replicas: .spec.replicas accessor error: 1.5 is of the type float64, expected int64
# operator: spec.replicas: 1.5 is not an integer; correct or remove the value
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  replicas: 1.5
  storage: {data: {size: 10Gi}}
