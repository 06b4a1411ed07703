# api server: accepted
# operator: accepted
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  firstServerId: 0
  adopt: {from: StatefulSet, subPath: /data/, services: [zk]}
  storage: {data: {size: 10Gi}}
