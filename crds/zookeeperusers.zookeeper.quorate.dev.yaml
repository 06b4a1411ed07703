# Generated from dev.quorate.api and the tables of dev.quorate.validation. To refresh it:
# ./mvnw -q test -Dtest=CrdFilesTest -Dquorate.refresh=true -Dcheckstyle.skip
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperusers.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    kind: ZookeeperUser
    plural: zookeeperusers
    shortNames:
    - zkuser
    singular: zookeeperuser
    categories:
    - zookeeper
    listKind: ZookeeperUserList
  scope: Namespaced
  versions:
  - name: v1beta1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              clusterRef:
                description: The ensemble.
                properties:
                  name:
                    description: Name of the ZookeeperCluster.
                    maxLength: 63
                    minLength: 1
                    type: string
                  namespace:
                    description: "Namespace of the ZookeeperCluster. A ZookeeperUser or ZookeeperZnode may name a different namespace if the ZookeeperCluster admits its own in spec.applications.namespaces. A backup or schedule may not. Default: this namespace."
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              type:
                description: "Certificate: needs an ensemble with spec.tls. Password: crosses the network in plaintext where clients do without TLS, and is refused by ensembles with tls.clients: Required."
                enum:
                - Certificate
                - Password
                type: string
            required:
            - clusterRef
            - type
            type: object
            description: What is asked for.
          status:
            properties:
              binding:
                description: The same for tools that follow the Service Binding specification.
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                type: object
              conditions:
                description: "Ready; Stalled while a person has to act."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When status last changed, RFC 3339."
                      type: string
                      format: date-time
                    message:
                      description: "Why, for people."
                      type: string
                    observedGeneration:
                      description: metadata.generation that the statement is about.
                      type: integer
                    reason:
                      description: "Why, as one word that programs can compare."
                      type: string
                    status:
                      description: "True, False or Unknown."
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    type:
                      description: "What the statement is about, for example Ready."
                      type: string
                  type: object
                  required:
                  - type
                  - status
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              identity:
                description: "As whom servers know it, for access control lists: scheme and id; of a password without its hash."
                type: string
              observedGeneration:
                description: metadata.generation of the specification that this status is about.
                type: integer
              secretName:
                description: The Secret with what the application needs.
                type: string
            type: object
            description: "What has become of it; written by the operator only."
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: has more than 63 characters, so it fits into no label; choose a shorter one"
          rule: "self.metadata.name.size()<=63"
        description: "An application that logs in to an ensemble, and the Secret with what it needs for that."
        required:
        - spec
    served: true
    storage: false
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: .spec.clusterRef.name
    - name: Type
      type: string
      jsonPath: .spec.type
    - name: Secret
      type: string
      jsonPath: .status.secretName
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Identity
      type: string
      jsonPath: .status.identity
      priority: 1
    - name: Message
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      priority: 1
  - name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              clusterRef:
                properties:
                  name:
                    maxLength: 63
                    minLength: 1
                    type: string
                  namespace:
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              type:
                enum:
                - Certificate
                - Password
                type: string
            required:
            - clusterRef
            - type
            type: object
          status:
            properties:
              binding:
                properties:
                  name:
                    type: string
                type: object
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                      format: date-time
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    type:
                      type: string
                  type: object
                  required:
                  - type
                  - status
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              identity:
                type: string
              observedGeneration:
                type: integer
              secretName:
                type: string
            type: object
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: has more than 63 characters, so it fits into no label; choose a shorter one"
          rule: "self.metadata.name.size()<=63"
        required:
        - spec
        description: "An application that logs in to an ensemble, and the Secret with what it needs for that. The same fields as in v1beta1, which describes them."
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: .spec.clusterRef.name
    - name: Type
      type: string
      jsonPath: .spec.type
    - name: Secret
      type: string
      jsonPath: .status.secretName
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Identity
      type: string
      jsonPath: .status.identity
      priority: 1
    - name: Message
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      priority: 1
