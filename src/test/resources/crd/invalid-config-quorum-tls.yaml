# api server: accepted
# operator: spec.config.sslQuorum: configures TLS, which the operator manages; remove it and set spec.tls
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "sslQuorum": "true"
  storage: {data: {size: 10Gi}}
