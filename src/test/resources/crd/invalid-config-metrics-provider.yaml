# the metrics port is a fixed part of the pod's interface
# api server: accepted
# operator: spec.config.metricsProvider.httpPort: configures the admin server or the metrics endpoint, which the operator manages; remove it
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "metricsProvider.httpPort": "7001"
  storage: {data: {size: 10Gi}}
