# Admission policies that warn about mistakes in the spec and reject invalid values of the operator's annotations
# when you run kubectl apply.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - zookeeper-annotations.yaml
  - zookeeper-config.yaml
