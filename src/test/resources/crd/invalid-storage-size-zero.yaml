# api server: spec.storage.data.size: Forbidden: must be a quantity of at least 256Mi to hold transaction logs and snapshots, for example 10Gi
# operator: spec.storage.data.size: "0" is not a quantity of at least 256Mi, the minimum for snapshots and transaction logs; use a value such as 10Gi
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage: {data: {size: "0"}}
