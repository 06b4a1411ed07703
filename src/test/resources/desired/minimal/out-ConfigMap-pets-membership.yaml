---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    reloader.stakater.com/ignore: "true"
  labels:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    zookeeper.quorate.dev/cluster: "pets"
  name: "pets-membership"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
    blockOwnerDeletion: true
    controller: true
    name: "pets"
    uid: "6f0c1d3e-0000-4000-8000-000000000001"
data:
  cluster-uid: "6f0c1d3e-0000-4000-8000-000000000001"
  connection-limits: |
    maxClientCnxns=0
    maxCnxns=0
  formed: "true"
  servers: |
    server.1=pets-0.pets-members.shop.svc.cluster.local:2888:3888:participant;pets-0.pets-members.shop.svc.cluster.local:2181
    server.2=pets-1.pets-members.shop.svc.cluster.local:2888:3888:participant;pets-1.pets-members.shop.svc.cluster.local:2181
    server.3=pets-2.pets-members.shop.svc.cluster.local:2888:3888:participant;pets-2.pets-members.shop.svc.cluster.local:2181
  version: "3.9.5"
