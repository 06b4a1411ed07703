# api server: accepted
# differs: the CRD declares no fields here, so the admission policy warns
# operator: spec.pod.template.spec.containers[0].ports: 2181 is a port that ZooKeeper uses; use a different port
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: [{name: sidecar, ports: [{containerPort: 2181}]}]}}
  storage: {data: {size: 10Gi}}
