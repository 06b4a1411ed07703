---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  labels:
    app.kubernetes.io/component: "operator"
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "quorate"
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
    helm.sh/chart: "quorate-0.1.0-SNAPSHOT"
  name: "quorate"
  namespace: "team-b"
rules:
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperclusters"
  verbs:
  - "get"
  - "list"
  - "watch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperclusters/status"
  verbs:
  - "patch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperclusters/finalizers"
  verbs:
  - "update"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperusers"
  verbs:
  - "list"
  - "watch"
  - "patch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperznodes"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "patch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperbackups"
  verbs:
  - "list"
  - "watch"
  - "create"
  - "delete"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperbackupschedules"
  verbs:
  - "list"
  - "watch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperrestores"
  verbs:
  - "list"
  - "watch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperrestores/status"
  verbs:
  - "patch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperrestores/finalizers"
  verbs:
  - "update"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperbackups/status"
  verbs:
  - "patch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperbackupschedules/status"
  verbs:
  - "patch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperbackups/finalizers"
  verbs:
  - "update"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperbackupschedules/finalizers"
  verbs:
  - "update"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperusers/status"
  verbs:
  - "patch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperznodes/status"
  verbs:
  - "patch"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperusers/finalizers"
  verbs:
  - "update"
- apiGroups:
  - "zookeeper.quorate.dev"
  resources:
  - "zookeeperznodes/finalizers"
  verbs:
  - "update"
- apiGroups:
  - "apps"
  resources:
  - "statefulsets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "services"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "configmaps"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "secrets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
- apiGroups:
  - ""
  resources:
  - "serviceaccounts"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
- apiGroups:
  - "policy"
  resources:
  - "poddisruptionbudgets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
- apiGroups:
  - "networking.k8s.io"
  resources:
  - "networkpolicies"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "pods"
  verbs:
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "pods/log"
  verbs:
  - "get"
- apiGroups:
  - ""
  resources:
  - "pods/eviction"
  verbs:
  - "create"
- apiGroups:
  - ""
  resources:
  - "resourcequotas"
  verbs:
  - "list"
- apiGroups:
  - ""
  resources:
  - "persistentvolumeclaims"
  verbs:
  - "list"
  - "watch"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "events"
  verbs:
  - "get"
  - "list"
  - "create"
  - "patch"
