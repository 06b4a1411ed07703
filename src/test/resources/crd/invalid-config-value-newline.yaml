# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.snapCount: the value must be 1 to 1024 printable ASCII characters without leading or trailing spaces; correct the value or remove the key
# operator: spec.config.snapCount: "1000?skipACL=yes" is not an integer in the allowed range; use an integer from 2 to 999999999
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "snapCount": "1000\nskipACL=yes"
  storage: {data: {size: 10Gi}}
