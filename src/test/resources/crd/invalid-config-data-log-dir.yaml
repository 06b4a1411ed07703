# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.dataLogDir: controls the data directories, which the operator manages; remove it and set spec.storage
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "dataLogDir": "/tmp"
  storage: {data: {size: 10Gi}}
