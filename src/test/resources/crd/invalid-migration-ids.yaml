# api server: accepted
# operator: spec.firstServerId: the source ensemble has server.3, and the IDs of the new members must be higher than all of its IDs; use a value above 3
# differs: a schema cannot parse server lines
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  migrateFrom: {servers: ["server.1=a.example:2888:3888", "server.2=b.example:2888:3888;2181", " server.3=c.example:2888:3888:participant;0.0.0.0:2181"]}
  storage: {data: {size: 10Gi}}
