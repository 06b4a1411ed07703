# api server: accepted
# operator: accepted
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
          - {name: zookeeper, terminationMessagePolicy: FallbackToLogsOnError}
  storage: {data: {size: 10Gi}}
