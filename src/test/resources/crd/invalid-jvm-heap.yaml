# api server: accepted
# differs: only the operator knows whether the option repeats its own value
# operator: spec.jvm.options: "-Xmx4g" sets the heap size; remove it and set spec.jvm.heap
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {options: ["-Xmx4g"]}
  storage: {data: {size: 10Gi}}
