# api server: accepted
# operator: spec.observers.pod.resources.limits.memory: is less than 128Mi, which is too little for ZooKeeper to start; use a value such as 1Gi
# operator: spec.observers.pod.resources.requests.memory: "1Gi" exceeds the limit; lower the request or raise the limit
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  observers:
    replicas: 1
    pod:
      resources: {requests: {memory: 1Gi}, limits: {memory: 64Mi}}
  storage: {data: {size: 10Gi}}
