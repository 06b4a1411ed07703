# Generated from dev.quorate.api and the tables of dev.quorate.validation. To refresh it:
# ./mvnw -q test -Dtest=CrdFilesTest -Dquorate.refresh=true -Dcheckstyle.skip
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperbackups.zookeeper.quorate.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
                description: The ZookeeperCluster to back up. It must be in the same namespace as this resource.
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
              importExisting:
                description: "If true, this resource takes no backup. It imports the ensemble's newest backup in the storage that has the name of this resource, and fails if there is none. Default: false."
                type: boolean
              storage:
                description: "Where the backup is stored: in object storage or on a PVC."
                properties:
                  azure:
                    description: "Stores backups in Azure Blob Storage. If unset, s3, gcs or claimName is required."
                    properties:
                      account:
                        description: Name of the storage account.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "azure.account: use only the name of the storage account, which has 3 to 24 lowercase letters and digits"
                          rule: "self.matches(r'^\\s*[a-z0-9]{3,24}\\s*$')"
                      container:
                        description: "Name of an existing container in that account, without a path."
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "azure.container: use only lowercase letters, digits and single hyphens; put any directory in storage.path"
                          rule: "self.matches(r'^\\s*[a-z0-9]+(-[a-z0-9]+)*\\s*$')"
                      endpoint:
                        description: "URL of the account's Blob service, without the container, for example in a sovereign cloud. Default: https://<account>.blob.core.windows.net."
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "azure.endpoint: must be a URL without the container and without a SAS token, for example https://example.blob.core.usgovcloudapi.net"
                          rule: "self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')"
                      proxy:
                        description: "HTTP proxy for the requests to the storage and, for workload identity, to Microsoft Entra ID. If unset, the pods connect directly."
                        properties:
                          secretName:
                            description: "Name of a Secret in the same namespace with PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's CA certificates in PROXY_CA. Its entry PROXY_URL must equal url. If unset, the pods do not log in to the proxy."
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: "URL of the proxy, with its port and without a login, for example http://proxy.example.com:3128."
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put a login into the Secret in proxy.secretName"
                              rule: "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')"
                        required:
                        - url
                        type: object
                      secretName:
                        description: "Name of a Secret in the same namespace with either AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN, and with ca.crt for an endpoint with a private CA. If unset, backups use the workload identity of their ServiceAccount."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                    required:
                    - account
                    - container
                    type: object
                  claimName:
                    description: "Stores backups on this existing PersistentVolumeClaim (PVC) in the same namespace. Use storage that cannot fail together with the members' volumes. If unset, s3, azure or gcs is required."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                  gcs:
                    description: "Stores backups in Google Cloud Storage. If unset, s3, azure or claimName is required."
                    properties:
                      bucket:
                        description: "Name of an existing bucket, without gs:// and without a path."
                        maxLength: 222
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "gcs.bucket: use only lowercase letters, digits and . - _; omit gs:// and put any directory in storage.path"
                          rule: "self.matches(r'^\\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\\s*$')"
                      endpoint:
                        description: "URL of the service, without the bucket, for example a regional endpoint. Default: https://storage.googleapis.com."
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "gcs.endpoint: must be a URL without the bucket, for example https://storage.europe-west3.rep.googleapis.com"
                          rule: "self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')"
                      proxy:
                        description: "HTTP proxy for the requests to the storage and, for a service account key, to Google's token service. If unset, the pods connect directly."
                        properties:
                          secretName:
                            description: "Name of a Secret in the same namespace with PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's CA certificates in PROXY_CA. Its entry PROXY_URL must equal url. If unset, the pods do not log in to the proxy."
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: "URL of the proxy, with its port and without a login, for example http://proxy.example.com:3128."
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put a login into the Secret in proxy.secretName"
                              rule: "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')"
                        required:
                        - url
                        type: object
                      secretName:
                        description: "Name of a Secret in the same namespace with a service account key in key.json, and with ca.crt for an endpoint with a private CA. If unset, backups use the workload identity of their ServiceAccount."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                    required:
                    - bucket
                    type: object
                  keySecretName:
                    description: "Name of a Secret in the same namespace with the encryption key of the backups: 32 bytes in the entry \"key\", for example from openssl rand -hex 32. Keep a copy outside the Kubernetes cluster, because a restore requires the key. If unset, backups are not encrypted."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                  path:
                    description: "Directory in the bucket or container (key prefix), or on the PVC, for example backups/zk. Default: <namespace>/<ZookeeperCluster name>."
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "storage.path: invalid path; use letters, digits and . _ = @ + - between slashes, for example backups/zk"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\\s*$')&&!self.contains('..')"
                  pod:
                    description: "Identity and placement of the pods that access this storage. If unset, the pods run where the members can and use their ServiceAccount; a restore check uses the namespace's default one."
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: "Additional annotations of the pods. Default: none."
                        maxProperties: 50
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: "Additional labels of the pods. Default: none."
                        maxProperties: 50
                        type: object
                      nodeAffinity:
                        description: "Node affinity of the pods. A full restore ignores this field. Default: that of the members."
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                preference:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                  type: object
                                weight:
                                  type: integer
                              type: object
                            type: array
                          requiredDuringSchedulingIgnoredDuringExecution:
                            properties:
                              nodeSelectorTerms:
                                items:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                  type: object
                                type: array
                            type: object
                        type: object
                      nodeSelector:
                        additionalProperties:
                          type: string
                        description: "Labels that a node must have to run the pods. A full restore ignores this field. Default: that of the members."
                        maxProperties: 50
                        type: object
                      serviceAccountName:
                        description: "Existing ServiceAccount of backup, log, subtree restore and check pods. A full restore runs in a member, and ignores this field. Default: the members' ServiceAccount, and for a restore check the namespace's default one."
                        maxLength: 253
                        minLength: 1
                        type: string
                      tolerations:
                        description: "Tolerations that let the pods run on tainted nodes. A full restore ignores this field. Default: those of the members."
                        items:
                          properties:
                            effect:
                              type: string
                            key:
                              type: string
                            operator:
                              type: string
                            tolerationSeconds:
                              type: integer
                            value:
                              type: string
                          type: object
                        maxItems: 50
                        type: array
                    type: object
                  s3:
                    description: "Stores backups in an Amazon S3 or S3-compatible bucket. Set exactly one of s3, azure, gcs and claimName."
                    properties:
                      bucket:
                        description: "Name of an existing S3 bucket, without s3:// and without a path. Capitals and underscores require an endpoint with path-style URLs."
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.bucket: use only letters, digits and . - _; omit s3:// and put any directory in storage.path"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[^\\W_][\\w.-]*[^\\W_]\\s*$')"
                      endpoint:
                        description: "URL of an S3-compatible service, without the bucket, for example https://minio.example.com:9000. Default: the AWS endpoint of the region."
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.endpoint: must be a URL without the bucket, for example https://minio.example.com:9000"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')"
                      forcePathStyle:
                        description: "URL style for a custom endpoint. true: path-style URLs. false: virtual-hosted-style URLs, with the bucket in the host name, as Alibaba OSS and Huawei OBS require. Default: true."
                        type: boolean
                      kmsKeyId:
                        description: "ID, ARN or alias of a KMS key. Uploads then request SSE-KMS with this key, as some bucket policies require. If unset, the bucket's default encryption applies."
                        maxLength: 2048
                        minLength: 1
                        type: string
                      proxy:
                        description: "HTTP proxy for the requests to S3 and, for IRSA, to AWS STS. If unset, the pods connect directly."
                        properties:
                          secretName:
                            description: "Name of a Secret in the same namespace with PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's CA certificates in PROXY_CA. Its entry PROXY_URL must equal url. If unset, the pods do not log in to the proxy."
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: "URL of the proxy, with its port and without a login, for example http://proxy.example.com:3128."
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put a login into the Secret in proxy.secretName"
                              rule: "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')"
                        required:
                        - url
                        type: object
                      region:
                        description: "Region of the bucket, for example eu-west-1. Default: us-east-1."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.region: invalid region; use a name such as eu-west-1"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[A-Za-z0-9-]+\\s*$')"
                      secretName:
                        description: "Name of a Secret in the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Optional entries are AWS_SESSION_TOKEN, and ca.crt for an endpoint with a private CA. If unset, backups use the IAM role of their ServiceAccount (IRSA or EKS Pod Identity)."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "storage: requires exactly one of s3, azure, gcs and claimName; set one of them"
                  rule: "[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)"
            required:
            - clusterRef
            - storage
            type: object
            x-kubernetes-validations:
            - message: "spec: cannot change after creation; create a new ZookeeperBackup instead"
              rule: "self==oldSelf"
            description: The desired state.
          status:
            properties:
              conditions:
                description: The conditions Ready (the backup is complete) and Stalled (the backup has failed permanently).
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
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              sha256:
                description: "SHA-256 checksum of the backup file, in hexadecimal."
                type: string
              size:
                description: Size of the backup file.
                type: string
              taken:
                description: Time when the data was copied. The backup contains every write that was acknowledged before this time.
                type: string
              znodes:
                description: Number of znodes in the backup.
                type: integer
              zxid:
                description: "ID (zxid) of the last transaction in the backup, in hexadecimal."
                type: string
            type: object
            description: The observed state. Only the operator writes it.
            default:
              observedGeneration: -1
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: must have at most 63 characters, because it is used as a label value; choose a shorter name"
          rule: "self.metadata.name.size()<=63"
        description: "One backup of all data of a ZooKeeper ensemble, verified by reading it back with ZooKeeper's own code."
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
              importExisting:
                type: boolean
              storage:
                properties:
                  azure:
                    properties:
                      account:
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "azure.account: use only the name of the storage account, which has 3 to 24 lowercase letters and digits"
                          rule: "self.matches(r'^\\s*[a-z0-9]{3,24}\\s*$')"
                      container:
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "azure.container: use only lowercase letters, digits and single hyphens; put any directory in storage.path"
                          rule: "self.matches(r'^\\s*[a-z0-9]+(-[a-z0-9]+)*\\s*$')"
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "azure.endpoint: must be a URL without the container and without a SAS token, for example https://example.blob.core.usgovcloudapi.net"
                          rule: "self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')"
                      proxy:
                        properties:
                          secretName:
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put a login into the Secret in proxy.secretName"
                              rule: "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')"
                        required:
                        - url
                        type: object
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                    required:
                    - account
                    - container
                    type: object
                  claimName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                  gcs:
                    properties:
                      bucket:
                        maxLength: 222
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "gcs.bucket: use only lowercase letters, digits and . - _; omit gs:// and put any directory in storage.path"
                          rule: "self.matches(r'^\\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\\s*$')"
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "gcs.endpoint: must be a URL without the bucket, for example https://storage.europe-west3.rep.googleapis.com"
                          rule: "self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')"
                      proxy:
                        properties:
                          secretName:
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put a login into the Secret in proxy.secretName"
                              rule: "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')"
                        required:
                        - url
                        type: object
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                    required:
                    - bucket
                    type: object
                  keySecretName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                  path:
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "storage.path: invalid path; use letters, digits and . _ = @ + - between slashes, for example backups/zk"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\\s*$')&&!self.contains('..')"
                  pod:
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        maxProperties: 50
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        maxProperties: 50
                        type: object
                      nodeAffinity:
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                preference:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                  type: object
                                weight:
                                  type: integer
                              type: object
                            type: array
                          requiredDuringSchedulingIgnoredDuringExecution:
                            properties:
                              nodeSelectorTerms:
                                items:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                  type: object
                                type: array
                            type: object
                        type: object
                      nodeSelector:
                        additionalProperties:
                          type: string
                        maxProperties: 50
                        type: object
                      serviceAccountName:
                        maxLength: 253
                        minLength: 1
                        type: string
                      tolerations:
                        items:
                          properties:
                            effect:
                              type: string
                            key:
                              type: string
                            operator:
                              type: string
                            tolerationSeconds:
                              type: integer
                            value:
                              type: string
                          type: object
                        maxItems: 50
                        type: array
                    type: object
                  s3:
                    properties:
                      bucket:
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.bucket: use only letters, digits and . - _; omit s3:// and put any directory in storage.path"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[^\\W_][\\w.-]*[^\\W_]\\s*$')"
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.endpoint: must be a URL without the bucket, for example https://minio.example.com:9000"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')"
                      forcePathStyle:
                        type: boolean
                      kmsKeyId:
                        maxLength: 2048
                        minLength: 1
                        type: string
                      proxy:
                        properties:
                          secretName:
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put a login into the Secret in proxy.secretName"
                              rule: "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')"
                        required:
                        - url
                        type: object
                      region:
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "s3.region: invalid region; use a name such as eu-west-1"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[A-Za-z0-9-]+\\s*$')"
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "storage: requires exactly one of s3, azure, gcs and claimName; set one of them"
                  rule: "[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)"
            required:
            - clusterRef
            - storage
            type: object
            x-kubernetes-validations:
            - message: "spec: cannot change after creation; create a new ZookeeperBackup instead"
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
            default:
              observedGeneration: -1
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: must have at most 63 characters, because it is used as a label value; choose a shorter name"
          rule: "self.metadata.name.size()<=63"
        required:
        - spec
        description: "One backup of all data of a ZooKeeper ensemble, verified by reading it back with ZooKeeper's own code. This version has the same fields as v1beta1; see that version for their descriptions."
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
    deprecated: true
