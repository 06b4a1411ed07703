# api server: accepted
# operator: accepted
# warning: SpecWarning spec.pod.template.spec.containers[0].terminationMessagePolicy: hides the log of a crashed member from the operator, which then cannot recognize damaged data, a full disk or an empty volume; remove it, or use FallbackToLogsOnError
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template:
      spec:
        containers:
          - {name: zookeeper, terminationMessagePolicy: File}
          - {name: sidecar, image: sidecar, terminationMessagePolicy: File}
  storage: {data: {size: 10Gi}}
