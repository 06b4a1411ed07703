# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.resources.limits.memory: is less than 128Mi, which is too little for ZooKeeper to start; use a value such as 1Gi
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {resources: {limits: {memory: 64Mi}}}
  storage: {data: {size: 10Gi}}
