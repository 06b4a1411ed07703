# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.clientPort: is fixed, because Services and members depend on client port 2181; remove it
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "clientPort": "2182"
  storage: {data: {size: 10Gi}}
