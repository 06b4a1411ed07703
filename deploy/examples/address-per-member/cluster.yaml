# External access with a separate address for each member, which ZooKeeper clients prefer. The ConfigMap lab-connection
# lists the addresses under outsideHosts. Any client that can reach a Kubernetes node can also reach its node ports, so
# the members require mTLS. The Secret lab-client-tls contains a client certificate. See docs/how-to/connect-clients.md.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: lab
spec:
  replicas: 3
  tls:
    clients: Required
  clientService:
    perMember:
      type: NodePort # or LoadBalancer; then omit host
      host: nodes.example.com
  storage:
    data:
      size: 10Gi
