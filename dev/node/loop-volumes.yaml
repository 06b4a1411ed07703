# Like a network disk: every worker can mount the volume, and it can be expanded.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: quorate.dev/loop
parameters: {fsType: xfs}
allowVolumeExpansion: true
---
# Like a local disk: the volume stays on the node of its first pod, and it becomes read-only after an error.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local}
provisioner: quorate.dev/loop
parameters: {fsType: ext4}
volumeBindingMode: WaitForFirstConsumer
