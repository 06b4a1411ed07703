# api server: accepted
# operator: spec.restoreFrom: cannot be set during a migration, because the members would have different data than the servers in spec.migrateFrom; remove this field until the migration has finished and you have removed spec.migrateFrom
# operator: spec.restoreFrom: requires the operator's image, which the operator cannot detect when it runs outside a pod; set the operator's environment variable QUORATE_BACKUP_IMAGE
# differs: the migration rules are kept together in the operator, and a schema cannot parse server lines
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  firstServerId: 11
  migrateFrom: {servers: ["server.1=a.example:2888:3888", "server.2=b.example:2888:3888", "server.3=c.example:2888:3888"]}
  restoreFrom: {storage: {claimName: backups}}
  storage: {data: {size: 10Gi}}
