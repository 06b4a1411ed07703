---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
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
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/managed-by: "quorate"
          zookeeper.quorate.dev/cluster: "pets"
    - podSelector:
        matchLabels:
          zookeeper.quorate.dev/backup-of: "pets"
    ports:
    - port: 2181
      protocol: "TCP"
    - port: 2281
      protocol: "TCP"
    - port: 2888
      protocol: "TCP"
    - port: 3888
      protocol: "TCP"
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "quorate-system"
    ports:
    - port: 2181
      protocol: "TCP"
    - port: 2281
      protocol: "TCP"
    - port: 3888
      protocol: "TCP"
    - port: 8080
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          app: "kafka"
    ports:
    - port: 2181
      protocol: "TCP"
    - port: 2281
      protocol: "TCP"
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "monitoring"
    ports:
    - port: 7000
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/managed-by: "quorate"
      zookeeper.quorate.dev/cluster: "pets"
  policyTypes:
  - "Ingress"
