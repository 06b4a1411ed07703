---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    zookeeper.quorate.dev/cluster: "pets"
  name: "pets-members"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
    blockOwnerDeletion: true
    controller: true
    name: "pets"
    uid: "6f0c1d3e-0000-4000-8000-000000000001"
spec:
  clusterIP: "None"
  ports:
  - name: "client"
    port: 2181
    protocol: "TCP"
  - name: "quorum"
    port: 2888
    protocol: "TCP"
  - name: "election"
    port: 3888
    protocol: "TCP"
  - name: "metrics"
    port: 7000
    protocol: "TCP"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    zookeeper.quorate.dev/cluster: "pets"
