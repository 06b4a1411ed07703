# api server: spec.version: version: 3.9.3 can lose acknowledged writes (ZOOKEEPER-4925); use 3.9.7
# api server: spec.replicas: 2 voters tolerate no more failures than 1; use 1 or 3
# all violations are reported, not just the first
# operator: spec.version: 3.9.3 can lose acknowledged writes (ZOOKEEPER-4925); use 3.9.7
# operator: spec.replicas: 2 voters tolerate no more failures than 1; use an odd number: 1 or 3
# operator: spec.config.dataDir: controls the data directories, which the operator manages; remove it and set spec.storage
# operator: spec.config.skipACL: could let a member serve clients without its data or without ACL checks; remove it
# operator: spec.jvm.options: "-Xmx4g" sets the heap size; remove it and set spec.jvm.heap
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.9.3
  replicas: 2
  config: {dataDir: /x, skipACL: "yes"}
  jvm: {options: [-Xmx4g]}
  storage: {data: {size: 10Gi}}
