# api server: accepted
# operator: spec.migrateFrom.servers: "a.example:2181" is not a valid server line; use the format server.1=host:2888:3888;2181
# differs: a schema cannot parse server lines
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  migrateFrom: {servers: ["a.example:2181"]}
  storage: {data: {size: 10Gi}}
