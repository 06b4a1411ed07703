# unquoted numbers and booleans are treated as strings
# api server: accepted
# operator: accepted
# warning: SpecWarning spec.config.connection_throttle_drop_increase: has no effect unless connection_throttle_tokens is enabled; change that setting, or remove the key
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config:
    tickTime: 2000
    maxClientCnxns: 200
    tcpKeepAlive: true
    connection_throttle_drop_increase: 0.02
    serverCnxnFactory: org.apache.zookeeper.server.NettyServerCnxnFactory
    forceSync: true
  jvm: {heap: 536870912}
  pod: {resources: {requests: {cpu: 0.5, memory: 1Gi}, limits: {memory: 1073741824}}}
  storage: {data: {size: 10737418240}}
