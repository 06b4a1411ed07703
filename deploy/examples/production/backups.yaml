# Takes a backup every night at 01:00 and stores it on a PVC. An S3 bucket outside the Kubernetes cluster is safer: set
# storage.s3 instead of storage.claimName. See docs/how-to/backup.md.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperBackupSchedule
metadata:
  name: orders
spec:
  clusterRef:
    name: orders
  schedule: "0 1 * * *"
  # Archives the transaction log for point-in-time recovery (PITR). This runs one more pod with the resources of a member.
  continuous: true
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
