# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  clientService: {type: LoadBalancer, loadBalancerSourceRanges: ["2001:db8::/32", 10.0.0.0/8]}
  pod: {priorityClassName: "", serviceAccountName: "", tolerations: [{operator: Exists, effect: ""}]}
  tls: {clients: Accepted, names: ["2001:db8::7"]}
  storage: {data: {size: 10Gi}}
