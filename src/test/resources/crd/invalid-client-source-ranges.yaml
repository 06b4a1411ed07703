# differs: a CRD that lacks this rule also lacks the field
# api server: spec.clientService: clientService.loadBalancerSourceRanges: requires a load balancer; set type: LoadBalancer, or use networkPolicy.clients
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  clientService: {loadBalancerSourceRanges: [10.0.0.0/8]}
  storage: {data: {size: 10Gi}}
