# the admin server would not start with an address that is not the pod's
# api server: accepted
# operator: spec.config.admin.serverAddress: "10.0.0.1" is not an allowed value; use 127.0.0.1 or 0.0.0.0
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {admin.serverAddress: 10.0.0.1}
  storage: {data: {size: 10Gi}}
