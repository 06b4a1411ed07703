# api server: accepted
# differs: only the operator knows whether the option repeats its own value
# operator: spec.jvm.options: "-Djute.maxbuffer=1" sets a ZooKeeper property; remove it and set the key in spec.config, without the "zookeeper." prefix
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {options: ["-Djute.maxbuffer=1"]}
  storage: {data: {size: 10Gi}}
