# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.syncLimit: "0" is not an integer in the allowed range; use an integer from 1 to 999999999
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "syncLimit": "0"
  storage: {data: {size: 10Gi}}
