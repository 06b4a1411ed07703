# api server: accepted
# operator: spec.adopt.subPath: "../data" is not a valid directory path within a volume; use a relative path such as data
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  adopt: {from: StatefulSet, subPath: ../data}
  storage: {data: {size: 10Gi}}
