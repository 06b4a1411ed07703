# api server: accepted
# operator: spec.config.admin.serverPort: configures the admin server or the metrics endpoint, which the operator manages; remove it
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "admin.serverPort": "9090"
  storage: {data: {size: 10Gi}}
