# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.spec.containers[0].volumeMounts: "//quorate/config/" would hide files that ZooKeeper needs; use a different mountPath, for example under /mnt
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: [{name: zookeeper, volumeMounts: [{name: x, mountPath: //quorate/config/}]}]}}
  storage: {data: {size: 10Gi}}
