# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.autopurge.snapRetainCount: "2" is not an integer in the allowed range; use an integer from 3 to 1000
apiVersion: zookeeper.quorate.dev/v1alpha1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "autopurge.snapRetainCount": "2"
  storage: {data: {size: 10Gi}}
