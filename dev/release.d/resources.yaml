# The resources that dev/release.d/record-resources creates. It skips the kinds that a release does not have.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata: {name: zk}
spec:
  version: "3.9.7"
  replicas: 3
  config: {tickTime: "1900", maxClientCnxns: "200"}
  jvm: {heap: 96Mi, options: ["-XX:TieredStopAtLevel=1"]}
  pod:
    labels: {team: storage}
    resources: {requests: {cpu: 50m, memory: 256Mi}, limits: {memory: 512Mi}}
  storage: {data: {size: 1Gi}}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperUser
metadata: {name: orders}
spec: {clusterRef: {name: zk}, type: Password}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperZnode
metadata: {name: orders}
spec: {clusterRef: {name: zk}, owner: orders}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperBackup
metadata: {name: first}
spec: {clusterRef: {name: zk}, storage: {claimName: backups}}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperBackupSchedule
metadata: {name: nightly}
spec: {clusterRef: {name: zk}, schedule: "0 1 * * *", storage: {claimName: backups}}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperRestore
metadata: {name: check}
spec: {clusterRef: {name: zk}, mode: Check, storage: {claimName: backups}, check: {memoryMebibytes: 384}}
