# api server: spec.jvm.options: jvm.options: an option overrides one that the operator sets; remove the option for file.encoding, java.security.properties, logback.configurationFile, OnOutOfMemoryError, Flags or VMOptionsFile
# operator: spec.jvm.options: "-Djava.security.properties=/x" conflicts with a JVM option that the operator sets; remove it
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {options: ["-Djava.security.properties=/x"]}
  storage: {data: {size: 10Gi}}
