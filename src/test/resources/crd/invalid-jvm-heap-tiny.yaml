# api server: spec.jvm.heap: Forbidden: must be a quantity from 48Mi to 1Ti, for example 512Mi; omit it to use 60% of the memory limit
# operator: spec.jvm.heap: "16Mi" is not a quantity between 48Mi and 1Ti; use a value such as 512Mi, or omit the field to get 60% of the memory limit
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {heap: 16Mi}
  storage: {data: {size: 10Gi}}
