# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.spec.containers[0].image: cannot be set for the zookeeper container, because the operator manages this field; remove it
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: [{name: zookeeper, image: other}]}}
  storage: {data: {size: 10Gi}}
