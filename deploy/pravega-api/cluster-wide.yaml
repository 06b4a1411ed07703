# Grants the operator the permissions to serve pravega's ZookeeperCluster, which Solr's operator creates. To enable the
# feature, run both commands:
#   kubectl apply -f deploy/pravega-api
#   kubectl set env deployment/quorate -n quorate-system QUORATE_PRAVEGA_API=true
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-pravega-api
rules:
  - apiGroups: ["zookeeper.pravega.io"]
    resources: [zookeeperclusters]
    verbs: [get, list, watch, patch]
  - apiGroups: ["zookeeper.pravega.io"]
    resources: [zookeeperclusters/status]
    verbs: [patch]
  - apiGroups: ["zookeeper.pravega.io"]
    resources: [zookeeperclusters/finalizers]
    verbs: [update]
  - apiGroups: ["zookeeper.quorate.dev"]
    resources: [zookeeperclusters]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-pravega-api
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorate-pravega-api
subjects:
  - kind: ServiceAccount
    name: quorate
    namespace: quorate-system
