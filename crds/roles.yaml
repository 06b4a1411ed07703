# Aggregated ClusterRoles that add the Quorate resources to the built-in roles view, edit and admin. quorate-admin lets a
# namespace admin install the operator, because Kubernetes lets users grant only permissions that they have themselves.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: ["zookeeper.quorate.dev"]
    resources:
      - zookeeperclusters
      - zookeeperclusters/status
      - zookeeperclusters/scale
      - zookeeperusers
      - zookeeperusers/status
      - zookeeperznodes
      - zookeeperznodes/status
      - zookeeperbackups
      - zookeeperbackups/status
      - zookeeperbackupschedules
      - zookeeperbackupschedules/status
      - zookeeperrestores
      - zookeeperrestores/status
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: ["zookeeper.quorate.dev"]
    resources:
      - zookeeperclusters
      - zookeeperusers
      - zookeeperznodes
      - zookeeperbackups
      - zookeeperbackupschedules
      - zookeeperrestores
    verbs: [create, update, patch, delete, deletecollection]
  - apiGroups: ["zookeeper.quorate.dev"]
    resources: [zookeeperclusters/scale]
    verbs: [update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-admin
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: ["zookeeper.quorate.dev"]
    resources:
      - zookeeperclusters/status
      - zookeeperusers/status
      - zookeeperznodes/status
      - zookeeperbackups/status
      - zookeeperbackupschedules/status
      - zookeeperrestores/status
    verbs: [patch]
  - apiGroups: ["zookeeper.quorate.dev"]
    resources:
      - zookeeperclusters/finalizers
      - zookeeperusers/finalizers
      - zookeeperznodes/finalizers
      - zookeeperbackups/finalizers
      - zookeeperbackupschedules/finalizers
      - zookeeperrestores/finalizers
    verbs: [update]
