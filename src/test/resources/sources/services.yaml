# The objects that every chart creates in addition to its StatefulSet.
apiVersion: v1
kind: Service
metadata: {name: @NAME@, labels: {app.kubernetes.io/managed-by: Helm}}
spec:
  selector: {@LABELS@}
  ports: [{name: tcp-client, port: @PORT@, targetPort: client}, {name: tcp-follower, port: 2888, targetPort: follower}]
---
apiVersion: v1
kind: Service
metadata: {name: @NAME@-headless, labels: {app.kubernetes.io/managed-by: Helm}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {@LABELS@}
  ports:
    - {name: tcp-client, port: 2181, targetPort: client}
    - {name: tcp-follower, port: 2888, targetPort: follower}
    - {name: tcp-election, port: 3888, targetPort: election}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: @NAME@, labels: {app.kubernetes.io/managed-by: Helm}}
spec: {minAvailable: 51%, selector: {matchLabels: {@LABELS@}}}
