# differs: a CRD that lacks this rule also lacks the field
# api server: spec.clientService.loadBalancerSourceRanges: clientService.loadBalancerSourceRanges: invalid CIDR range; use a value such as 203.0.113.0/24
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  clientService: {type: LoadBalancer, loadBalancerSourceRanges: [203.0.113.7]}
  storage: {data: {size: 10Gi}}
