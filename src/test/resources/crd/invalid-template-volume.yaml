# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.spec.volumes[0]: "data" is the name of a volume that the operator manages; use a different name
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {volumes: [{name: data, emptyDir: {}}]}}
  storage: {data: {size: 10Gi}}
