# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# ZooKeeper would not start
# operator: spec.config.snapCount: "many" is not an integer in the allowed range; use an integer from 2 to 999999999
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "snapCount": "many"
  storage: {data: {size: 10Gi}}
