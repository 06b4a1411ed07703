commonLabels: {team: storage}
annotations: {example.com/owner: storage}
keep: true
spec:
  version: "3.8.6"
  image: registry.example.com/zookeeper:3.8.6
  replicas: 5
  config: {tickTime: "2000"}
  logging: {format: JSON}
  storage: {data: {size: 50Gi, storageClassName: fast}, log: {size: 10Gi}}
  pod:
    imagePullSecrets: [{name: mirror}]
    securityContext: {runAsUser: 1000660000}
    resources: {limits: {memory: 4Gi}}
networkPolicy:
  enabled: true
  clients: [{podSelector: {matchLabels: {app: kafka}}}]
  monitoring: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
podMonitor: {enabled: true, labels: {release: prometheus}}
test: {timeoutSeconds: 120}
extraObjects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: '{{ include "cluster.name" . }}-extra', namespace: team-a}, data: {release: '{{ .Release.Name }}'}}
users:
  orders: {type: Certificate}
znodes:
  orders: {owner: orders, quota: {nodes: 1000}}
  open:
backups:
  nightly: {schedule: "0 1 * * *", keep: {last: 14}, storage: {s3: {bucket: backups, secretName: store}}}
  azure: {schedule: "@daily", storage: {azure: {account: acme, container: backups}}}
  gcs: {schedule: "@daily", storage: {gcs: {bucket: backups, secretName: store}}}
