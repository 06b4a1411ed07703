# api server: accepted
# operator: spec.config.multiAddress.enabled: changes how members connect to each other, which the operator manages; remove it
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "multiAddress.enabled": "true"
  storage: {data: {size: 10Gi}}
