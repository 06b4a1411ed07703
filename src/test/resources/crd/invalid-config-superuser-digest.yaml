# api server: accepted
# operator: spec.config.DigestAuthenticationProvider.superDigest: configures authentication, which the operator manages; remove it, and use spec.sasl or spec.tls
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "DigestAuthenticationProvider.superDigest": "super:x"
  storage: {data: {size: 10Gi}}
