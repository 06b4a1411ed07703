apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata: {name: zk}
spec:
  storage: {data: {size: 1Gi}}
  firstServerId: 11
  migrateFrom:
    servers:
      - server.1=old-0.old-headless.default:2888:3888
      - server.2=old-1.old-headless.default:2888:3888
      - server.3=old-2.old-headless.default:2888:3888
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: old, annotations: {argocd.argoproj.io/tracking-id: app}}
spec:
  replicas: 3
  serviceName: old-headless
  selector: {matchLabels: {app: old}}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  template: {metadata: {labels: {app: old}}, spec: {containers: [{name: zookeeper, image: zookeeper}]}}
---
apiVersion: v1
kind: Service
metadata: {name: old, labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: app}}
spec: {selector: {app: old}, ports: [{port: 2182, targetPort: client}]}
---
apiVersion: v1
kind: Service
metadata: {name: old-headless}
spec: {clusterIP: None, selector: {app: old}, ports: [{port: 2888}]}
