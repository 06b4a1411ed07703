# api server: spec.jvm.options: jvm.options: invalid JVM option; use one option per entry, without spaces, quotes or shell characters
# operator: spec.jvm.options: "@/tmp/options" is not a single supported JVM option; use one option per entry, such as -XX:+UseG1GC, without spaces, quotes or shell characters
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  jvm: {options: ["@/tmp/options"]}
  storage: {data: {size: 10Gi}}
