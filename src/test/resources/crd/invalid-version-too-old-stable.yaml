# api server: spec.version: version: patch releases before 3.8.5 and 3.9.2 can lose transactions; use 3.9.7
# operator: spec.version: 3.8.4 is older than 3.8.5 and can lose transactions; use 3.9.7
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.8.4
  storage: {data: {size: 10Gi}}
