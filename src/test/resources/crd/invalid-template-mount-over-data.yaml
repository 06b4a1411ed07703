# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.spec.containers[0].volumeMounts: "/data/version-2" would hide files that ZooKeeper needs; use a different mountPath, for example under /mnt
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: [{name: zookeeper, volumeMounts: [{name: x, mountPath: /data/version-2}]}]}}
  storage: {data: {size: 10Gi}}
