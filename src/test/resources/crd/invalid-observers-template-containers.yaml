# api server: accepted
# operator: spec.observers.pod.template.spec.containers[0].image: cannot be set for the zookeeper container, because the operator manages this field; remove it
# operator: spec.observers.pod.template.spec.containers[0].resources: cannot be set for the zookeeper container, because the operator manages this field; remove it and set spec.observers.pod.resources
# operator: spec.observers.pod.template.spec.containers[0].env: "JVMFLAGS" is reserved for the operator and ZooKeeper's start script; remove it and set spec.jvm.options
# operator: spec.observers.pod.template.spec.containers[0].env: "" is not a valid variable name; remove it
# operator: spec.observers.pod.template.spec.containers[0].volumeMounts: "/data/extra" would hide files that ZooKeeper needs; use a different mountPath, for example under /mnt
# operator: spec.observers.pod.template.spec.containers[0].volumeMounts: "relative" is not an absolute path; use a different mountPath, for example under /mnt
# operator: spec.observers.pod.template.spec.containers[1].ports: 2181 is a port that ZooKeeper uses; use a different port
# operator: spec.observers.pod.template.spec.initContainers[1]: has no name; add a name
# operator: spec.observers.pod.template.spec.initContainers[0].name: "zookeeper" is reserved for the ZooKeeper container; use a different name
# operator: spec.observers.pod.template.spec.initContainers[2].ports: 8080 is a port that ZooKeeper uses; use a different port
# differs: only the operator has this rule, to keep the CRD small
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  observers:
    replicas: 1
    pod:
      template:
        spec:
          containers:
            - name: zookeeper
              image: other
              resources: {limits: {memory: 1Gi}}
              env: [{name: JVMFLAGS, value: -Xmx1g}, {value: unnamed}]
              volumeMounts: [{name: extra, mountPath: /data/extra}, {name: extra, mountPath: relative}]
            - {name: sidecar, image: other, ports: [{containerPort: 2181}]}
          initContainers:
            - {name: zookeeper, image: other}
            - {image: other}
            - {name: prepare, image: other, ports: [{containerPort: 8080}]}
  storage: {data: {size: 10Gi}}
