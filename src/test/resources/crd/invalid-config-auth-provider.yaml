# not supported in spec.config
# api server: accepted
# operator: spec.config.authProvider.1: configures authentication, which the operator manages; remove it, and use spec.sasl or spec.tls
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "authProvider.1": "com.example.Provider"
  storage: {data: {size: 10Gi}}
