# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  tls:
    clients: Required
    certificate:
      issuerRef: {name: vault, kind: ClusterIssuer}
      request: {commonName: zk.example.com, keyAlgorithm: RSA, shortNames: false}
  storage: {data: {size: 10Gi}}
