# ZooKeeper would not start
# api server: accepted
# operator: spec.config.extendedTypesEnabled: "yes" is not a boolean; use true or false
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "extendedTypesEnabled": "yes"
  storage: {data: {size: 10Gi}}
