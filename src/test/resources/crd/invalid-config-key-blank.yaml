# api server: accepted
# operator: spec.config.tick?Time: is not a valid zoo.cfg key; use at most 127 letters, digits and . _ - and start with a letter or digit
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    "tick Time": "2000"
  storage: {data: {size: 10Gi}}
