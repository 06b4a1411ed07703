---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    zookeeper.quorate.dev/cluster: "pets-of-the-whole-wide-world-and-a-bit-x"
  name: "pets-of-the-whole-wide-world-and-a-bit-x"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
    blockOwnerDeletion: true
    controller: true
    name: "pets-of-the-whole-wide-world-and-a-bit-x"
    uid: "6f0c1d3e-0000-4000-8000-000000000001"
automountServiceAccountToken: false
