# api server: accepted
# operator: spec.observers.pod.template.metadata.labels.zookeeper.quorate.dev/role: is reserved for the operator or Kubernetes; remove it or use a different key
# operator: spec.observers.pod.template.spec.hostNetwork: cannot be set in the pod template, because the operator manages this field; remove it
# operator: spec.observers.pod.template.spec.serviceAccount: cannot be set in the pod template, because the operator manages this field; remove it and set spec.observers.pod.serviceAccountName
# operator: spec.observers.pod.template.spec.volumes[1]: has no name; add a name
# operator: spec.observers.pod.template.spec.volumes[0]: "data" is the name of a volume that the operator manages; use a different name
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
      template:
        metadata: {labels: {zookeeper.quorate.dev/role: voter}}
        spec:
          hostNetwork: true
          serviceAccount: other
          volumes: [{name: data, emptyDir: {}}, {emptyDir: {}}]
  storage: {data: {size: 10Gi}}
