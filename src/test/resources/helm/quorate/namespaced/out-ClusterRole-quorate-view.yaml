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
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: "quorate-view"
rules:
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperclusters"
  - "zookeeperclusters/status"
  - "zookeeperclusters/scale"
  - "zookeeperusers"
  - "zookeeperusers/status"
  - "zookeeperznodes"
  - "zookeeperznodes/status"
  - "zookeeperbackups"
  - "zookeeperbackups/status"
  - "zookeeperbackupschedules"
  - "zookeeperbackupschedules/status"
  - "zookeeperrestores"
  - "zookeeperrestores/status"
  verbs:
  - "get"
  - "list"
  - "watch"
