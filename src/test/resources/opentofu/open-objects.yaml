# A resource of every kind. The ensemble uses each object whose fields the CRD does not declare.
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
spec:
  config: {audit.enable: true, tickTime: 2000, 4lw.commands.whitelist: stat}
  jvm: {heap: 96Mi}
  storage:
    data: {size: 1Gi, labels: {team: storage}}
  pod:
    resources:
      limits: {cpu: 0.5, memory: 1Gi, hugepages-2Mi: 64Mi}
    template:
      spec:
        volumes: [{name: dumps, persistentVolumeClaim: {claimName: dumps}}]
        containers: [{name: zookeeper, env: [{name: TZ, value: Europe/Berlin}]}]
        initContainers: [{name: prepare, image: "busybox:1.37", command: [sleep, "1"]}]
  observers:
    replicas: 1
    pod:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [readers]}]}]
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperUser
spec: {clusterRef: {name: open-objects}, type: Password}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperZnode
spec: {clusterRef: {name: open-objects}, path: /orders, owner: open-objects, quota: {bytes: 1Mi}}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperBackup
spec: {clusterRef: {name: open-objects}, storage: {claimName: backups}}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperBackupSchedule
spec: {clusterRef: {name: open-objects}, schedule: "0 3 * * *", storage: {claimName: backups}}
---
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperRestore
spec: {clusterRef: {name: open-objects}, path: /orders, until: "2026-01-01T00:00:00Z", storage: {claimName: backups}}
