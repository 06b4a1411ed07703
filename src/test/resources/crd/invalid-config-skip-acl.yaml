# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.skipACL: could let a member serve clients without its data or without ACL checks; remove it
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "skipACL": "yes"
  storage: {data: {size: 10Gi}}
