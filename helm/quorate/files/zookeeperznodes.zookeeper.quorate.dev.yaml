# Generated from dev.quorate.api and the tables of dev.quorate.validation. To refresh it:
# ./mvnw -q test -Dtest=CrdFilesTest -Dquorate.refresh=true -Dcheckstyle.skip
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperznodes.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    kind: ZookeeperZnode
    plural: zookeeperznodes
    shortNames:
    - zkznode
    singular: zookeeperznode
    categories:
    - zookeeper
    listKind: ZookeeperZnodeList
  scope: Namespaced
  versions:
  - name: v1beta1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              access:
                description: "Who else may do what there. Default: nobody."
                items:
                  properties:
                    permissions:
                      description: "Read, Write, Create, Delete and Admin. Default: Read."
                      items:
                        enum:
                        - Admin
                        - Create
                        - Delete
                        - Read
                        - Write
                        type: string
                      maxItems: 5
                      type: array
                    user:
                      description: "Name of a ZookeeperUser, or namespace/name for a user in a different namespace that the ensemble admits."
                      maxLength: 127
                      minLength: 1
                      type: string
                  required:
                  - user
                  type: object
                maxItems: 100
                type: array
              adopt:
                description: "true: takes a path over that exists already, with its data. Default: false."
                type: boolean
              clusterRef:
                description: "The ensemble; cannot change."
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
                x-kubernetes-validations:
                - message: "clusterRef: cannot change, because the data would stay behind; make another ZookeeperZnode"
                  rule: "self.name==oldSelf.name&&has(self.__namespace__)==has(oldSelf.__namespace__)&&(!has(self.__namespace__)||self.__namespace__==oldSelf.__namespace__)"
              owner:
                description: "Name of the ZookeeperUser who may do everything there, or namespace/name for a user in a different namespace that the ensemble admits. Default: nobody, and everybody may do everything."
                maxLength: 127
                minLength: 1
                type: string
              path:
                description: "Where the data is; cannot change. For another namespace than the ensemble's it begins with /<namespace>/. Default: /<namespace>/<name>."
                maxLength: 1024
                minLength: 2
                type: string
              protect:
                description: "Top: owner and access hold for the node itself; who makes nodes below it decides about those. Everything: they hold for all nodes below it too, and what is open to everybody is closed. Default: Top."
                enum:
                - Everything
                - Top
                type: string
              quota:
                description: How much may be stored there.
                properties:
                  bytes:
                    description: "Most bytes of data in all of them, as a quantity, for example 100Mi. Default: any number."
                    maxLength: 32
                    x-kubernetes-int-or-string: true
                  enforcement:
                    description: "Soft: servers log a warning. Hard: they refuse what goes beyond, if the ensemble has config: {enforceQuota: \"true\"}. Default: Soft."
                    enum:
                    - Hard
                    - Soft
                    type: string
                  nodes:
                    description: "Most nodes, the top one included. Default: any number."
                    minimum: 1
                    type: integer
                type: object
              retention:
                description: "When this resource is deleted: Retain keeps the data, Delete removes the path and all that is below it. Deleting the CRD or the ZookeeperCluster never removes the data. Deleting the namespace removes it only if this resource has the annotation zookeeper.quorate.dev/allow-deletion=true. Default: Retain."
                enum:
                - Delete
                - Retain
                type: string
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: "path: cannot change, because the data would stay behind; make another ZookeeperZnode"
              rule: "has(self.path)==has(oldSelf.path)&&(!has(self.path)||self.path==oldSelf.path)"
            description: What is asked for.
          status:
            properties:
              conditions:
                description: "Ready and Protected; Stalled while a person has to act."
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
              configMapName:
                description: The ConfigMap with what clients need to connect.
                type: string
              observedGeneration:
                description: metadata.generation of the specification that this status is about.
                type: integer
              path:
                description: Where the data is.
                type: string
            type: object
            description: "What has become of it; written by the operator only."
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: has more than 63 characters, so it fits into no label; choose a shorter one"
          rule: "self.metadata.name.size()<=63"
        description: "A place of its own for an application: a path, who may do what there, and how much of it."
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
    - name: Path
      type: string
      jsonPath: .status.path
    - name: Owner
      type: string
      jsonPath: .spec.owner
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Protected
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Protected\")].status"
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
              access:
                items:
                  properties:
                    permissions:
                      items:
                        enum:
                        - Admin
                        - Create
                        - Delete
                        - Read
                        - Write
                        type: string
                      maxItems: 5
                      type: array
                    user:
                      maxLength: 127
                      minLength: 1
                      type: string
                  required:
                  - user
                  type: object
                maxItems: 100
                type: array
              adopt:
                type: boolean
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
                x-kubernetes-validations:
                - message: "clusterRef: cannot change, because the data would stay behind; make another ZookeeperZnode"
                  rule: "self.name==oldSelf.name&&has(self.__namespace__)==has(oldSelf.__namespace__)&&(!has(self.__namespace__)||self.__namespace__==oldSelf.__namespace__)"
              owner:
                maxLength: 127
                minLength: 1
                type: string
              path:
                maxLength: 1024
                minLength: 2
                type: string
              protect:
                enum:
                - Everything
                - Top
                type: string
              quota:
                properties:
                  bytes:
                    maxLength: 32
                    x-kubernetes-int-or-string: true
                  enforcement:
                    enum:
                    - Hard
                    - Soft
                    type: string
                  nodes:
                    minimum: 1
                    type: integer
                type: object
              retention:
                enum:
                - Delete
                - Retain
                type: string
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: "path: cannot change, because the data would stay behind; make another ZookeeperZnode"
              rule: "has(self.path)==has(oldSelf.path)&&(!has(self.path)||self.path==oldSelf.path)"
          status:
            properties:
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
              configMapName:
                type: string
              observedGeneration:
                type: integer
              path:
                type: string
            type: object
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: has more than 63 characters, so it fits into no label; choose a shorter one"
          rule: "self.metadata.name.size()<=63"
        required:
        - spec
        description: "A place of its own for an application: a path, who may do what there, and how much of it. The same fields as in v1beta1, which describes them."
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: .spec.clusterRef.name
    - name: Path
      type: string
      jsonPath: .status.path
    - name: Owner
      type: string
      jsonPath: .spec.owner
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Protected
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Protected\")].status"
      priority: 1
    - name: Message
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      priority: 1
