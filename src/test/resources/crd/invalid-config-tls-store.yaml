# not supported in spec.config
# api server: accepted
# operator: spec.config.ssl.keyStore.location: configures TLS, which the operator manages; remove it and set spec.tls
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "ssl.keyStore.location": "/x"
  storage: {data: {size: 10Gi}}
