# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.config.initLimit: 3 is less than syncLimit, which is 5; raise initLimit or lower syncLimit (the defaults are 10 and 5)
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  config: {initLimit: "3", syncLimit: "5"}
  storage: {data: {size: 10Gi}}
