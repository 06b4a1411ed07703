# api server: spec.clientService.perMember: clientService.perMember: not reachable by external clients; set type: LoadBalancer, or type: NodePort with a host
# operator: spec.clientService.perMember: external clients cannot reach the members with these settings; use type: LoadBalancer, or type: NodePort with a host that resolves to your nodes
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  clientService: {perMember: {type: NodePort}}
  storage: {data: {size: 10Gi}}
