# api server: spec.tls.clients: Unsupported value: "required": supported values: "Accepted", "Required"
# operator: spec.tls.clients: "required" is not one of Accepted, Required; correct or remove the value
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  tls: {clients: required}
  storage: {data: {size: 10Gi}}
