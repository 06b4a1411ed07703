---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    zookeeper.quorate.dev/max-unavailable: "0"
  labels:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    zookeeper.quorate.dev/cluster: "pets"
  name: "pets"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
    blockOwnerDeletion: true
    controller: true
    name: "pets"
    uid: "6f0c1d3e-0000-4000-8000-000000000001"
spec:
  maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: "quorate"
      zookeeper.quorate.dev/cluster: "pets"
      zookeeper.quorate.dev/role: "voter"
  unhealthyPodEvictionPolicy: "IfHealthyBudget"
