# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.spec.containers[0].env: "SERVER_JVMFLAGS" is reserved for the operator and ZooKeeper's start script; remove it and set spec.jvm.options
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: [{name: zookeeper, env: [{name: SERVER_JVMFLAGS, value: -Dzookeeper.skipACL=yes}]}]}}
  storage: {data: {size: 10Gi}}
