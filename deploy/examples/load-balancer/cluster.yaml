# Clients outside the Kubernetes cluster connect through an internal load balancer, which picks any ready member. The
# traffic is plaintext, so list only your clients' networks, or set spec.tls.clients: Required. See
# docs/how-to/connect-clients.md.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: edge
spec:
  replicas: 3
  storage:
    data:
      size: 10Gi
  clientService:
    type: LoadBalancer
    loadBalancerSourceRanges:
      - 10.0.0.0/8
    annotations:
      # Each provider has its own annotation. AWS has two controllers, and the older one reads only the second annotation.
      service.beta.kubernetes.io/aws-load-balancer-scheme: internal
      service.beta.kubernetes.io/aws-load-balancer-internal: "true"
