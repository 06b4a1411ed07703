# api server: spec.tls.certificate: tls.certificate: issuerRef and secretName are both set; remove one of them
# operator: spec.tls.certificate: has both issuerRef and secretName; keep only one of them
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  tls: {clients: Required, certificate: {secretName: company, issuerRef: {name: company}}}
  storage: {data: {size: 10Gi}}
