# api server: spec.logging.level: Unsupported value: "LOUD": supported values: "DEBUG", "ERROR", "INFO", "OFF", "TRACE", "WARN"
# operator: spec.logging.level: "LOUD" is not one of TRACE, DEBUG, INFO, WARN, ERROR, OFF; correct or remove the value
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  logging: {level: LOUD}
  storage: {data: {size: 10Gi}}
