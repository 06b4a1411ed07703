# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.spec.containers[0].envFrom: could set variables that are reserved for the operator and ZooKeeper's start script; list each variable in env, with valueFrom
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: [{name: zookeeper, envFrom: [{secretRef: {name: agent}}]}]}}
  storage: {data: {size: 10Gi}}
