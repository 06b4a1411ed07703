# api server: spec.networkPolicy: lists no peers, so it would restrict nothing; set clients, for example to [{podSelector: {}}] for this namespace, or remove networkPolicy
# operator: accepted
# warning: SpecWarning spec.networkPolicy: lists no peers, so no NetworkPolicy is created, and every pod can reach the members. Set clients, for example to [{podSelector: {}}] for this namespace, or remove the field
# differs: an ensemble that was stored with this value must stay valid and keep its clients
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  networkPolicy: {}
  storage: {data: {size: 10Gi}}
