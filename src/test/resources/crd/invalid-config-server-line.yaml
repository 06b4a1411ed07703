# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.server.1: controls the ensemble's membership, which the operator manages; remove it and set spec.replicas or spec.observers
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "server.1": "zk-0:2888:3888"
  storage: {data: {size: 10Gi}}
