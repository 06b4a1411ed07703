# api server: spec.jvm.options: jvm.options: heap options are not allowed; set jvm.heap instead
# operator: spec.jvm.options: "-XX:MaxRAMPercentage=90" sets the heap size; remove it and set spec.jvm.heap
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {options: ["-XX:MaxRAMPercentage=90"]}
  storage: {data: {size: 10Gi}}
