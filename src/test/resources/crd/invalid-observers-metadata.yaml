# api server: accepted
# operator: spec.observers.pod.labels.app.kubernetes.io/name: is reserved for the operator or Kubernetes; remove it or use a different key
# operator: spec.observers.pod.labels: "bad key" is not a valid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/
# operator: spec.observers.pod.labels.team: "bad value" is not a valid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit
# operator: spec.observers.pod.annotations: "bad key" is not a valid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/
# operator: spec.observers.pod.annotations.zookeeper.quorate.dev/revision: is reserved for the operator or Kubernetes; remove it or use a different key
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
      labels: {"bad key": a, team: "bad value", app.kubernetes.io/name: other}
      annotations: {"bad key": a, zookeeper.quorate.dev/revision: a}
  storage: {data: {size: 10Gi}}
