# Accepts any spec, and declares the same status fields as pravega's CRD, so that the API server prunes all others.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: zookeeperclusters.zookeeper.pravega.io}
spec:
  group: zookeeper.pravega.io
  scope: Namespaced
  names: {kind: ZookeeperCluster, plural: zookeeperclusters, singular: zookeepercluster}
  versions:
    - name: v1beta1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
            status:
              type: object
              properties:
                replicas: {type: integer}
                readyReplicas: {type: integer}
                currentVersion: {type: string}
                internalClientEndpoint: {type: string}
                members: {type: object, x-kubernetes-preserve-unknown-fields: true}
                conditions: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
