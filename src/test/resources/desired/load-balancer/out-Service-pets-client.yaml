---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    service.beta.kubernetes.io/aws-load-balancer-internal: "true"
  labels:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    exposed: "yes"
    zookeeper.quorate.dev/cluster: "pets"
  name: "pets-client"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
    blockOwnerDeletion: true
    controller: true
    name: "pets"
    uid: "6f0c1d3e-0000-4000-8000-000000000001"
spec:
  ports:
  - name: "client"
    port: 2181
    protocol: "TCP"
  selector:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    zookeeper.quorate.dev/cluster: "pets"
  type: "LoadBalancer"
