# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
  annotations: {zookeeper.quorate.dev/plan: "true", zookeeper.quorate.dev/approve: gfr7t5bwxk}
spec:
  storage: {data: {size: 10Gi}}
