---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/component: "server"
    app.kubernetes.io/managed-by: "quorate"
    app.kubernetes.io/name: "zookeeper"
    zookeeper.quorate.dev/cluster: "pets"
  name: "pets-connection"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "zookeeper.quorate.dev/v1beta1"
    kind: "ZookeeperCluster"
    blockOwnerDeletion: true
    controller: true
    name: "pets"
    uid: "6f0c1d3e-0000-4000-8000-000000000001"
data:
  ZOOKEEPER: "pets-0.pets-members.shop.svc.cluster.local:2181,pets-1.pets-members.shop.svc.cluster.local:2181,pets-2.pets-members.shop.svc.cluster.local:2181"
  ZOOKEEPER_CHROOT: ""
  ZOOKEEPER_CLIENT_PORT: "2181"
  ZOOKEEPER_HOST: "pets-client.shop.svc.cluster.local"
  ZOOKEEPER_HOSTS: "pets-0.pets-members.shop.svc.cluster.local:2181,pets-1.pets-members.shop.svc.cluster.local:2181,pets-2.pets-members.shop.svc.cluster.local:2181"
  client.properties: |
    zookeeper.client.secure=false
    zookeeper.connect=pets-0.pets-members.shop.svc.cluster.local:2181,pets-1.pets-members.shop.svc.cluster.local:2181,pets-2.pets-members.shop.svc.cluster.local:2181
    zookeeper.sasl.client=false
  connectString: "pets-0.pets-members.shop.svc.cluster.local:2181,pets-1.pets-members.shop.svc.cluster.local:2181,pets-2.pets-members.shop.svc.cluster.local:2181"
  endpoint: "pets-client.shop.svc.cluster.local:2181"
  tls.client.properties: |
    zookeeper.client.secure=true
    zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
    zookeeper.connect=pets-0.pets-members.shop.svc.cluster.local:2281,pets-1.pets-members.shop.svc.cluster.local:2281,pets-2.pets-members.shop.svc.cluster.local:2281
    zookeeper.sasl.client=false
    zookeeper.ssl.keyStore.location=/zookeeper-tls/client.pem
    zookeeper.ssl.trustStore.location=/zookeeper-tls/ca.pem
  tls.connectString: "pets-0.pets-members.shop.svc.cluster.local:2281,pets-1.pets-members.shop.svc.cluster.local:2281,pets-2.pets-members.shop.svc.cluster.local:2281"
  tls.endpoint: "pets-client.shop.svc.cluster.local:2281"
