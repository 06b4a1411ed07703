---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    zookeeper.quorate.dev/max-unavailable: "1"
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
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: "quorate"
      zookeeper.quorate.dev/cluster: "pets-of-the-whole-wide-world-and-a-bit-x"
      zookeeper.quorate.dev/role: "voter"
  unhealthyPodEvictionPolicy: "IfHealthyBudget"
