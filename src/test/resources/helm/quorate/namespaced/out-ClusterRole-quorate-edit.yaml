---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "quorate"
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
    helm.sh/chart: "quorate-0.1.0-SNAPSHOT"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: "quorate-edit"
rules:
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperclusters"
  - "zookeeperusers"
  - "zookeeperznodes"
  - "zookeeperbackups"
  - "zookeeperbackupschedules"
  - "zookeeperrestores"
  verbs:
  - "create"
  - "update"
  - "patch"
  - "delete"
  - "deletecollection"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperclusters/scale"
  verbs:
  - "update"
  - "patch"
