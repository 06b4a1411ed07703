# api server: accepted
# operator: spec.stopped: cannot be set during a migration, because the servers in spec.migrateFrom may need the members for a quorum; remove this field until the migration has finished and you have removed spec.migrateFrom
# differs: the migration rules are kept together in the operator, and a schema cannot parse server lines
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  firstServerId: 11
  migrateFrom: {servers: ["server.1=a.example:2888:3888", "server.2=b.example:2888:3888", "server.3=c.example:2888:3888"]}
  stopped: true
  storage: {data: {size: 10Gi}}
