# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.spec.serviceAccountName: cannot be set in the pod template, because the operator manages this field; remove it and set spec.pod.serviceAccountName
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {serviceAccountName: admin}}
  storage: {data: {size: 10Gi}}
