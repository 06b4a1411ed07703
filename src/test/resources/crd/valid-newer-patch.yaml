# an unknown newer patch release of a known minor version
# api server: accepted
# operator: accepted
# warning: SpecWarning spec.version: 3.9.12 is newer than 3.9.7, the newest version that this operator was tested with; test it before you use it in production
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  version: 3.9.12
  storage: {data: {size: 10Gi}}
