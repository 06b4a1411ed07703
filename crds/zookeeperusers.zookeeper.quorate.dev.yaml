# Generated from dev.quorate.api and the tables of dev.quorate.validation. To refresh it:
# ./mvnw -q test -Dtest=CrdFilesTest -Dquorate.refresh=true -Dcheckstyle.skip
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperusers.zookeeper.quorate.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
                description: The ZookeeperCluster to which the user authenticates.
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
              login:
                description: "Login of a Sasl user; with Kerberos, its principal, which is required. Only a user in the namespace of the ZookeeperCluster can set it. After a change, the previous login stays valid for one day. Default: <name>.<namespace>."
                maxLength: 180
                type: string
              passwordSecretName:
                description: "Name of a Secret whose key password has the DIGEST-MD5 password of a Sasl user. A change of that Secret rotates the password. If unset, the operator generates the password."
                maxLength: 253
                type: string
              type:
                description: "How the user authenticates. Certificate: with a client certificate (mTLS); requires spec.tls in the ZookeeperCluster. Password: with a user name and password, which are sent in plaintext unless the client uses TLS; not allowed if the ZookeeperCluster has tls.clients: Required. Sasl: with DIGEST-MD5 or Kerberos; requires spec.sasl in the ZookeeperCluster. After a change, the previous credentials stay valid for one day."
                enum:
                - Certificate
                - Password
                - Sasl
                type: string
              whenDeleted:
                description: "What happens to the credentials when you delete this resource or its namespace, or change clusterRef. Revoke: the operator revokes all of them. Keep: they keep their access, except for a DIGEST-MD5 password. Deleting the CRD or the ZookeeperCluster revokes nothing. Default: Revoke."
                enum:
                - Keep
                - Revoke
                type: string
            required:
            - clusterRef
            - type
            type: object
            description: The desired state.
          status:
            properties:
              binding:
                description: "Reference to the same Secret, for tools that implement the Service Binding specification."
                properties:
                  name:
                    description: Name of the Secret with the credentials.
                    type: string
                type: object
              conditions:
                description: The conditions Ready and Stalled (manual action is required).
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
              identity:
                description: "Identity of the user in ACLs: scheme and ID. For a Password user, the password hash is omitted."
                type: string
              notAfter:
                description: When the client certificate in the Secret expires (RFC 3339). Absent for a Password user.
                type: string
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              secretName:
                description: Name of the Secret with the credentials and connection settings for the application.
                type: string
            type: object
            description: The observed state. Only the operator writes it.
            default:
              observedGeneration: -1
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: must have at most 63 characters, because it is used as a label value; choose a shorter name"
          rule: "self.metadata.name.size()<=63"
        description: A user with which an application authenticates to a ZooKeeper ensemble. The operator writes the credentials to a Secret.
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
              login:
                maxLength: 180
                type: string
              passwordSecretName:
                maxLength: 253
                type: string
              type:
                enum:
                - Certificate
                - Password
                - Sasl
                type: string
              whenDeleted:
                enum:
                - Keep
                - Revoke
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
              notAfter:
                type: string
              observedGeneration:
                type: integer
              secretName:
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
        description: "A user with which an application authenticates to a ZooKeeper ensemble. The operator writes the credentials to a Secret. This version has the same fields as v1beta1; see that version for their descriptions."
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
    deprecated: true
