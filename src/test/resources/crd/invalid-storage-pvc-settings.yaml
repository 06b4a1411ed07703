# api server: accepted
# differs: only the operator has these rules, to keep the CRD small
# operator: spec.storage.data.labels.zookeeper.quorate.dev/cluster: is reserved for the operator or Kubernetes; remove it or use a different key
# operator: spec.storage.data.annotations.volume.kubernetes.io/selected-node: is reserved for Kubernetes, which uses it to bind the PVC; remove it
# operator: spec.storage.data.volumeAttributesClassName: "Gold" is not a valid VolumeAttributesClass name; use a name from kubectl get volumeattributesclass
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  storage:
    data:
      size: 10Gi
      labels: {zookeeper.quorate.dev/cluster: other}
      annotations: {volume.kubernetes.io/selected-node: a}
      volumeAttributesClassName: Gold
