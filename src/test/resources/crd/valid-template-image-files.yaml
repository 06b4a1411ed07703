# the first release accepted this, so it causes only a warning
# api server: accepted
# operator: accepted
# warning: SpecWarning spec.pod.template.spec.containers: no member reads its configuration from "/conf/logback.xml"; remove this mount and set spec.logging
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod:
    template: {spec: {containers: [{name: zookeeper, volumeMounts: [{name: logging, mountPath: /conf/logback.xml, subPath: logback.xml}]}], volumes: [{name: logging, configMap: {name: logging}}]}}
  storage: {data: {size: 10Gi}}
