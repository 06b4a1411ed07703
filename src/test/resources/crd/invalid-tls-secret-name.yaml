# api server: spec.tls.certificate.secretName: invalid object name; use lowercase letters, digits, dashes and dots
# operator: spec.tls.certificate.secretName: "default/company" is not a valid Secret name; use the name of a Secret in the namespace of the ZookeeperCluster
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  tls: {clients: Required, certificate: {secretName: default/company}}
  storage: {data: {size: 10Gi}}
