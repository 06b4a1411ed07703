# api server: accepted
# operator: spec.config.dynamicConfigFile: controls the ensemble's membership, which the operator manages; remove it and set spec.replicas or spec.observers
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "dynamicConfigFile": "/conf/zoo.cfg.dynamic"
  storage: {data: {size: 10Gi}}
