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
    team: "storage"
  name: "zoo-operator-admin"
rules:
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperclusters/status"
  - "zookeeperusers/status"
  - "zookeeperznodes/status"
  - "zookeeperbackups/status"
  - "zookeeperbackupschedules/status"
  - "zookeeperrestores/status"
  verbs:
  - "patch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperclusters/finalizers"
  - "zookeeperusers/finalizers"
  - "zookeeperznodes/finalizers"
  - "zookeeperbackups/finalizers"
  - "zookeeperbackupschedules/finalizers"
  - "zookeeperrestores/finalizers"
  verbs:
  - "update"
