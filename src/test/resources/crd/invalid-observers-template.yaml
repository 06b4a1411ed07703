# api server: accepted
# operator: spec.observers.pod.template.spec.tolerations: cannot be set in the pod template, because the operator manages this field; remove it and set spec.observers.pod.tolerations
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
      template: {spec: {tolerations: [{key: dedicated, operator: Exists}]}}
  storage: {data: {size: 10Gi}}
