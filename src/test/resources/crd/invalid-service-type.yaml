# api server: spec.clientService.type: Unsupported value: "ExternalName": supported values: "ClusterIP", "LoadBalancer", "NodePort"
# operator: spec.clientService.type: "ExternalName" is not one of ClusterIP, NodePort, LoadBalancer; correct or remove the value
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  clientService: {type: ExternalName}
  storage: {data: {size: 10Gi}}
