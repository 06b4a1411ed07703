apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: pets
  namespace: shop
  uid: 6f0c1d3e-0000-4000-8000-000000000001
spec:
  storage:
    data: {size: 10Gi}
  config:
    tickTime: "3000"
    initLimit: "60"
    snapCount: "50000"
    extendedTypesEnabled: "true"
    jute.maxbuffer: "4194304"
    serverCnxnFactory: org.apache.zookeeper.server.NettyServerCnxnFactory
    maxCnxns: "2000"
  jvm:
    heap: 2Gi
    options: ["-XX:+UseZGC", "-Dcom.example.flag=a/b:c"]
