# Clients outside of the Kubernetes cluster know every member by an address of its own, as ZooKeeper's clients prefer. The
# ConfigMap lab-connection has them under outsideHosts. Any client that reaches a node also reaches its node ports, so the
# members require TLS and a client certificate: the Secret lab-client-tls has one. See docs/clients.md.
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
      type: NodePort # or LoadBalancer, without a host
      host: nodes.example.com
  storage:
    data:
      size: 10Gi
