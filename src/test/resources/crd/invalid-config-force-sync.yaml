# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.forceSync: "no" can lose acknowledged writes if a node crashes; remove the key
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "forceSync": "no"
  storage: {data: {size: 10Gi}}
