# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.spec.containers[0].env: "ZOO_CFG_EXTRA" is reserved for the operator and ZooKeeper's start script; remove it and set spec.config
# operator: spec.pod.template.spec.containers[0].env: "ZOO_TICK_TIME" is reserved for the operator and ZooKeeper's start script; remove it and set spec.config.tickTime
# operator: spec.pod.template.spec.containers[0].env: "ZOO_MY_ID" is reserved for the operator and ZooKeeper's start script; remove it
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: [{name: zookeeper, env: [{name: ZOO_CFG_EXTRA, value: snapCount=9}, {name: ZOO_TICK_TIME, value: "2000"}, {name: ZOO_MY_ID, value: "1"}]}]}}
  storage: {data: {size: 10Gi}}
