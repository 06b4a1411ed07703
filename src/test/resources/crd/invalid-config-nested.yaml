# api server: accepted
# operator: spec.config.cnxTimeout: [5000] is not a string (put numbers and booleans in quotes); correct or remove the value
# operator: spec.config.autopurge: {"purgeInterval":1} is not a string (put numbers and booleans in quotes); correct or remove the value
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    cnxTimeout: [5000]
    autopurge: {purgeInterval: 1}
  storage: {data: {size: 10Gi}}
