# Rejects the deletion of an ensemble that has data, of the objects that belong to it, and of the CRDs, until an annotation allows it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - zookeeper-protection.yaml
