# annotation values must be strings, as in the metadata of a pod
# api server: spec.pod.annotations.sidecar.istio.io/inject: spec.pod.annotations.sidecar.istio.io/inject in body must be of type string: "boolean"
# api server: "spec.pod.annotations.sidecar.istio.io/inject" must validate at least one schema (anyOf)
# api server: spec.pod.annotations.sidecar.istio.io/inject: Unsupported value: false: supported values: "a string; put numbers and booleans in quotes"
# operator: spec.pod.annotations.sidecar.istio.io/inject: false is not a string (put numbers and booleans in quotes); correct or remove the value
apiVersion: zookeeper.quorate.dev/v1beta1
kind: ZookeeperCluster
metadata:
  name: zk
  namespace: default
spec:
  pod: {annotations: {sidecar.istio.io/inject: false}}
  storage: {data: {size: 10Gi}}
