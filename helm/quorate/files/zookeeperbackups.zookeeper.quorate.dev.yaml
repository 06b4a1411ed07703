# Generated from dev.quorate.api and the tables of dev.quorate.validation. To refresh it:
# ./mvnw -q test -Dtest=CrdFilesTest -Dquorate.refresh=true -Dcheckstyle.skip
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperbackups.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    kind: ZookeeperBackup
    plural: zookeeperbackups
    shortNames:
    - zkbackup
    singular: zookeeperbackup
    categories:
    - zookeeper
    listKind: ZookeeperBackupList
  scope: Namespaced
  versions:
  - name: v1beta1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              clusterRef:
                description: The ensemble to back up. It must be in this namespace.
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
              storage:
                description: Where the backup is kept.
                properties:
                  claimName:
                    description: "Name of a PersistentVolumeClaim of this namespace. It should not share its fate with the members' volumes. Default: none."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "not the name of an object; write lower-case letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                  keySecretName:
                    description: "A Secret of this namespace whose key is 32 bytes, as openssl rand -hex 32 makes them: backups are encrypted with it. Keep it in another place as well. Default: not encrypted."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "not the name of an object; write lower-case letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                  path:
                    description: "Folder in the bucket or on the volume. Default: <namespace>/<cluster>."
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "storage.path: no folder; write letters, digits and . _ = @ + - between slashes, for example backups/zk"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\\s*$')&&!self.contains('..')"
                  s3:
                    description: A bucket of an object store.
                    properties:
                      bucket:
                        description: "Name of the bucket, which has to exist."
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.bucket: no name of a bucket; write its name alone, without s3:// and without a folder, which belongs into path"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9][a-z0-9.-]*[a-z0-9]\\s*$')"
                      endpoint:
                        description: "Address of a store that is not AWS, for example https://minio.example.com:9000. Default: that of AWS for the region."
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.endpoint: not the address of a store; write for example https://minio.example.com:9000, without the bucket"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}/?\\s*$')"
                      forcePathStyle:
                        description: "Counts with endpoint. true: the bucket is in the path of each address. false: in the name of the host, as Alibaba OSS and Huawei OBS want it. Default: true."
                        type: boolean
                      region:
                        description: "Its region. Default: us-east-1."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.region: no region; write for example eu-west-1"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[A-Za-z0-9-]+\\s*$')"
                      secretName:
                        description: "A Secret of this namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. It may also have AWS_SESSION_TOKEN, and ca.crt for a store whose certificate is not signed by a public authority. Default: none, for pods whose service account has a role at AWS."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "not the name of an object; write lower-case letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "storage: needs one place; write either s3: {bucket: …} or claimName: …"
                  rule: "has(self.s3)!=has(self.claimName)"
            required:
            - clusterRef
            - storage
            type: object
            x-kubernetes-validations:
            - message: "spec: cannot change, because the backup is what it is; make another ZookeeperBackup"
              rule: "self==oldSelf"
            description: What is asked for.
          status:
            properties:
              conditions:
                description: "Ready; Stalled when there will be no backup."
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
              observedGeneration:
                description: metadata.generation of the specification that this status is about.
                type: integer
              sha256:
                description: "SHA-256 of its file, in hexadecimal."
                type: string
              size:
                description: Size of its file.
                type: string
              taken:
                description: When the data was copied. Every write that was acknowledged before is in it.
                type: string
              znodes:
                description: How many znodes it has.
                type: integer
              zxid:
                description: "The last transaction that is in it, in hexadecimal."
                type: string
            type: object
            description: "What has become of it; written by the operator only."
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: has more than 63 characters, so it fits into no label; choose a shorter one"
          rule: "self.metadata.name.size()<=63"
        description: "One backup of all data of an ensemble, which ZooKeeper's own code has read back."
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
    - name: Taken
      type: string
      jsonPath: .status.taken
    - name: Size
      type: string
      jsonPath: .status.size
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Znodes
      type: string
      jsonPath: .status.znodes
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
              storage:
                properties:
                  claimName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "not the name of an object; write lower-case letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                  keySecretName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "not the name of an object; write lower-case letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                  path:
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "storage.path: no folder; write letters, digits and . _ = @ + - between slashes, for example backups/zk"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\\s*$')&&!self.contains('..')"
                  s3:
                    properties:
                      bucket:
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.bucket: no name of a bucket; write its name alone, without s3:// and without a folder, which belongs into path"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9][a-z0-9.-]*[a-z0-9]\\s*$')"
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.endpoint: not the address of a store; write for example https://minio.example.com:9000, without the bucket"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}/?\\s*$')"
                      forcePathStyle:
                        type: boolean
                      region:
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.region: no region; write for example eu-west-1"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[A-Za-z0-9-]+\\s*$')"
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "not the name of an object; write lower-case letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "storage: needs one place; write either s3: {bucket: …} or claimName: …"
                  rule: "has(self.s3)!=has(self.claimName)"
            required:
            - clusterRef
            - storage
            type: object
            x-kubernetes-validations:
            - message: "spec: cannot change, because the backup is what it is; make another ZookeeperBackup"
              rule: "self==oldSelf"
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
              observedGeneration:
                type: integer
              sha256:
                type: string
              size:
                type: string
              taken:
                type: string
              znodes:
                type: integer
              zxid:
                type: string
            type: object
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: has more than 63 characters, so it fits into no label; choose a shorter one"
          rule: "self.metadata.name.size()<=63"
        required:
        - spec
        description: "One backup of all data of an ensemble, which ZooKeeper's own code has read back. The same fields as in v1beta1, which describes them."
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: .spec.clusterRef.name
    - name: Taken
      type: string
      jsonPath: .status.taken
    - name: Size
      type: string
      jsonPath: .status.size
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Znodes
      type: string
      jsonPath: .status.znodes
      priority: 1
    - name: Message
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      priority: 1
