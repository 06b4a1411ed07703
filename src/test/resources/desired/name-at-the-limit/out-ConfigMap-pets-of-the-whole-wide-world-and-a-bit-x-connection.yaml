---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    zookeeper.quorate.dev/cluster: "pets-of-the-whole-wide-world-and-a-bit-x"
  name: "pets-of-the-whole-wide-world-and-a-bit-x-connection"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
    blockOwnerDeletion: true
    controller: true
    name: "pets-of-the-whole-wide-world-and-a-bit-x"
    uid: "6f0c1d3e-0000-4000-8000-000000000001"
data:
  ZOOKEEPER: "pets-of-the-whole-wide-world-and-a-bit-x-0.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181,pets-of-the-whole-wide-world-and-a-bit-x-1.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181,pets-of-the-whole-wide-world-and-a-bit-x-2.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181"
  ZOOKEEPER_CHROOT: ""
  ZOOKEEPER_CLIENT_PORT: "2181"
  ZOOKEEPER_HOST: "pets-of-the-whole-wide-world-and-a-bit-x-client.shop.svc.cluster.local"
  ZOOKEEPER_HOSTS: "pets-of-the-whole-wide-world-and-a-bit-x-0.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181,pets-of-the-whole-wide-world-and-a-bit-x-1.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181,pets-of-the-whole-wide-world-and-a-bit-x-2.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181"
  client.properties: |
    zookeeper.client.secure=false
    zookeeper.connect=pets-of-the-whole-wide-world-and-a-bit-x-0.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181,pets-of-the-whole-wide-world-and-a-bit-x-1.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181,pets-of-the-whole-wide-world-and-a-bit-x-2.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181
    zookeeper.sasl.client=false
  connectString: "pets-of-the-whole-wide-world-and-a-bit-x-0.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181,pets-of-the-whole-wide-world-and-a-bit-x-1.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181,pets-of-the-whole-wide-world-and-a-bit-x-2.pets-of-the-whole-wide-world-and-a-bit-x-members.shop.svc.cluster.local:2181"
  endpoint: "pets-of-the-whole-wide-world-and-a-bit-x-client.shop.svc.cluster.local:2181"
