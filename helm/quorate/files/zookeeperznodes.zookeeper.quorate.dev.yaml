# Generated from dev.quorate.api and the tables of dev.quorate.validation. To refresh it:
# ./mvnw -q test -Dtest=CrdFilesTest -Dquorate.refresh=true -Dcheckstyle.skip
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperznodes.zookeeper.quorate.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
                description: "ACL permissions of users other than the owner. Requires an owner. Default: none."
                items:
                  properties:
                    permissions:
                      description: "ACL permissions of the user: any of Read, Write, Create, Delete and Admin. Default: Read."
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
                      description: Name of a ZookeeperUser. Use namespace/name for a user in a different namespace that the ensemble allows.
                      maxLength: 127
                      minLength: 1
                      type: string
                  required:
                  - user
                  type: object
                maxItems: 100
                type: array
              adopt:
                description: "If true, the resource takes over a path that already exists, and keeps its data. Default: false."
                type: boolean
              clusterRef:
                description: The ZookeeperCluster that stores the znode. Cannot be changed after creation.
                properties:
                  name:
                    description: Name of the ZookeeperCluster.
                    maxLength: 63
                    minLength: 1
                    type: string
                  namespace:
                    description: "Namespace of the ZookeeperCluster. A ZookeeperBackup or ZookeeperBackupSchedule must be in the same namespace as the ZookeeperCluster. A ZookeeperUser or ZookeeperZnode may be in any namespace that the ZookeeperCluster lists in spec.applications.namespaces. Default: the namespace of this resource."
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: "clusterRef: cannot change, because the data would stay in the old ensemble; create a new ZookeeperZnode instead"
                  rule: "self.name==oldSelf.name&&has(self.__namespace__)==has(oldSelf.__namespace__)&&(!has(self.__namespace__)||self.__namespace__==oldSelf.__namespace__)"
              owner:
                description: "Name of the ZookeeperUser that has all ACL permissions on the znode. Use namespace/name for a user in a different namespace that the ensemble allows. If unset, every client has all permissions. A previous owner keeps its permissions until the znode has had a different owner for one day, and its Secret keeps the chroot."
                maxLength: 127
                minLength: 1
                type: string
              path:
                description: "Path of the znode, for example /kafka. If the ZookeeperCluster is in a different namespace, the path must start with /<namespace>/. Cannot be changed after creation. Default: /<namespace>/<name>."
                maxLength: 1024
                minLength: 2
                type: string
              protect:
                description: "Which znodes owner and access apply to. Top: only the znode at spec.path; a client that creates a child znode chooses its ACL. Everything: all znodes in the subtree, whatever ACL they are created with; requires an owner. A change back to Top does not restore the ACLs that the operator has closed. Default: Everything if there is an owner, and the operator has created the path or the path has had Everything before; otherwise Top. See status.protect."
                enum:
                - Everything
                - Top
                type: string
              quota:
                description: Limits the number of znodes and the size of the data in the subtree.
                properties:
                  bytes:
                    description: "Maximum total size of the data in the subtree, for example 100Mi. Default: unlimited."
                    maxLength: 32
                    x-kubernetes-int-or-string: true
                  enforcement:
                    description: "What happens when the quota is exceeded. Soft: ZooKeeper logs a warning. Hard: ZooKeeper rejects the write; requires enforceQuota: \"true\" in spec.config of the ZookeeperCluster. Default: Soft."
                    enum:
                    - Hard
                    - Soft
                    type: string
                  nodes:
                    description: "Maximum number of znodes in the subtree, including the znode at spec.path. Default: unlimited."
                    minimum: 1
                    type: integer
                type: object
              retention:
                description: "What happens to the data when you delete this resource. Retain keeps it. Delete deletes the znode and its whole subtree. Deleting the CRD or the ZookeeperCluster never deletes the data. Deleting the namespace deletes it only if this resource has the annotation zookeeper.quorate.dev/allow-deletion=true. Default: Retain."
                enum:
                - Delete
                - Retain
                type: string
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: "path: cannot change, because the data would stay at the old path; create a new ZookeeperZnode instead"
              rule: "has(self.path)==has(oldSelf.path)&&(!has(self.path)||self.path==oldSelf.path)"
            - message: "access: requires an owner, because without one it keeps no client out; set owner, or remove access"
              optionalOldSelf: true
              rule: "has(self.owner)||size(self.?access.orValue([]))==0||oldSelf.hasValue()&&has(oldSelf.value().access)&&!has(oldSelf.value().owner)"
            description: The desired state.
          status:
            properties:
              conditions:
                description: "The conditions Ready, Protected and Stalled (manual action is required)."
                items:
                  properties:
                    lastTransitionTime:
                      description: Time when the status last changed (RFC 3339).
                      type: string
                      format: date-time
                    message:
                      description: Human-readable explanation of the status.
                      type: string
                    observedGeneration:
                      description: The metadata.generation that this condition describes.
                      type: integer
                    reason:
                      description: Machine-readable reason for the status.
                      type: string
                    status:
                      description: "True, False or Unknown."
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    type:
                      description: "Type of the condition, for example Ready."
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
                description: Name of the ConfigMap with the connection settings for clients.
                type: string
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              path:
                description: Path of the znode.
                type: string
              protect:
                description: "The value of spec.protect that applies, also if that field is unset."
                enum:
                - Everything
                - Top
                type: string
            type: object
            description: The observed state. Only the operator writes it.
            default:
              observedGeneration: -1
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: must have at most 63 characters, because it is used as a label value; choose a shorter name"
          rule: "self.metadata.name.size()<=63"
        description: "A znode for an application in a ZooKeeper ensemble, with its ACL and quota."
        required:
        - spec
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
                - message: "clusterRef: cannot change, because the data would stay in the old ensemble; create a new ZookeeperZnode instead"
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
            - message: "path: cannot change, because the data would stay at the old path; create a new ZookeeperZnode instead"
              rule: "has(self.path)==has(oldSelf.path)&&(!has(self.path)||self.path==oldSelf.path)"
            - message: "access: requires an owner, because without one it keeps no client out; set owner, or remove access"
              optionalOldSelf: true
              rule: "has(self.owner)||size(self.?access.orValue([]))==0||oldSelf.hasValue()&&has(oldSelf.value().access)&&!has(oldSelf.value().owner)"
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
              protect:
                enum:
                - Everything
                - Top
                type: string
            type: object
            default:
              observedGeneration: -1
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: must have at most 63 characters, because it is used as a label value; choose a shorter name"
          rule: "self.metadata.name.size()<=63"
        required:
        - spec
        description: "A znode for an application in a ZooKeeper ensemble, with its ACL and quota. This version has the same fields as v1beta1; see that version for their descriptions."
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
    deprecated: true
