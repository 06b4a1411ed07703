# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.tickTime: "-2000" is not an integer in the allowed range; use an integer from 100 to 60000
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "tickTime": "-2000"
  storage: {data: {size: 10Gi}}
