# api server: accepted
# operator: spec.observers.pod.tolerations: "Never" is not a valid taint effect; use NoSchedule, PreferNoSchedule or NoExecute, or omit effect to match all effects
# operator: spec.observers.pod.priorityClassName: "High" is not a valid object name; use lowercase letters, digits, dashes and dots
# operator: spec.observers.pod.serviceAccountName: "my_account" is not a valid object name; use lowercase letters, digits, dashes and dots
# operator: spec.observers.pod.nodeSelector: "bad key" is not a valid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/
# operator: spec.observers.pod.nodeSelector.disk: "bad value" is not a valid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit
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
      nodeSelector: {"bad key": a, disk: "bad value"}
      tolerations: [{key: dedicated, effect: Never}]
      priorityClassName: High
      serviceAccountName: my_account
  storage: {data: {size: 10Gi}}
