# A backup every night at one. Better than a volume is an object store elsewhere: write s3 instead of claimName
# (docs/operations.md#backup-and-restore).
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperBackupSchedule
metadata:
  name: orders
spec:
  clusterRef:
    name: orders
  schedule: "0 1 * * *"
  keep:
    last: 7
    days: 30
  storage:
    claimName: orders-backups
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: orders-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 20Gi
