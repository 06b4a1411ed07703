# api server: accepted
# operator: spec.config.ensembleAuthName: the value must be 1 to 1024 printable ASCII characters without leading or trailing spaces; correct the value or remove the key
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "ensembleAuthName": "zoö"
  storage: {data: {size: 10Gi}}
