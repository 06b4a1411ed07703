# The objects that the correct manifests in table.yaml refer to.
apiVersion: v1
kind: ServiceAccount
metadata: {name: zookeeper}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backups}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Secret
metadata: {name: key}
stringData: {key: 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef}
---
apiVersion: v1
kind: Secret
metadata: {name: password}
stringData: {password: correct-horse-battery-staple}
