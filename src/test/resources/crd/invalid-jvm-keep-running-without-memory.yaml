# api server: spec.jvm.options: jvm.options: an option overrides one that the operator sets; remove the option for file.encoding, java.security.properties, logback.configurationFile, OnOutOfMemoryError, Flags or VMOptionsFile
# operator: spec.jvm.options: "-XX:-ExitOnOutOfMemoryError" conflicts with a JVM option that the operator sets; remove it
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {options: ["-XX:-ExitOnOutOfMemoryError"]}
  storage: {data: {size: 10Gi}}
