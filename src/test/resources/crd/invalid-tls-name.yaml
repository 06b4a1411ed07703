# api server: spec.tls.names: tls.names: must be host names or IP addresses without a port, for example zk.example.com or 203.0.113.7
# operator: spec.tls.names: "zk.example.com:2281" is not a valid host name or IP address; use a value without a port, such as zk.example.com or 203.0.113.7
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  tls: {clients: Accepted, names: ["zk.example.com:2281"]}
  storage: {data: {size: 10Gi}}
