# YAML parses the version as a number
# api server: spec.version: spec.version in body must be of type string: "number"
# api server: "spec.version" must validate at least one schema (anyOf)
# api server: spec.version: Unsupported value: 3.9: supported values: "a full version with three parts, such as 3.9.7"
# operator: spec.version: 3.9 is not a string (put numbers and booleans in quotes); correct or remove the value
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.9
  storage: {data: {size: 10Gi}}
