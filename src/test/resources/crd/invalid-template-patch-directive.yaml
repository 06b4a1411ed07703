# differs: the schema does not restrict this part of the template
# api server: accepted
# operator: spec.pod.template: contains null values or patch directives (keys that start with $); remove them, because the template can only add settings
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: [{name: zookeeper, $patch: delete}]}}
  storage: {data: {size: 10Gi}}
