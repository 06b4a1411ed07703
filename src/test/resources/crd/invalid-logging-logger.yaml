# the logger name would be written into the XML logging configuration
# api server: spec.logging.loggers: logging.loggers: invalid logger name; use only letters, digits and . _ $, for example org.apache.zookeeper.server.quorum
# operator: spec.logging.loggers: "a"/><x" is not a valid logger name, or has no level; use an entry such as org.apache.zookeeper.server.quorum: DEBUG
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  logging: {loggers: {"a\"/><x": DEBUG}}
  storage: {data: {size: 10Gi}}
