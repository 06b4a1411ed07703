# api server: tls.certificate.secretName: the operator manages this Secret; use a different name, or remove tls.certificate
# operator: spec.tls.certificate.secretName: "zk-tls" is the name of a Secret that the operator manages; use a Secret with a different name, or omit spec.tls.certificate to use the operator's certificates
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  tls: {clients: Required, certificate: {secretName: zk-tls}}
  storage: {data: {size: 10Gi}}
