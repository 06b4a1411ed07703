# Generated: what kubectl kustomize deploy/namespaced prints. To refresh it:
# dev/generate (for this test alone: ./mvnw -q test -Dtest=ApplyCommandsTest -Dquorate.refresh=true)
apiVersion: v1
kind: Namespace
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/name: quorate
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: quorate-system
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeperbackups.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    categories:
    - zookeeper
    kind: ZookeeperBackup
    listKind: ZookeeperBackupList
    plural: zookeeperbackups
    shortNames:
    - zkbackup
    singular: zookeeperbackup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .status.taken
      name: Taken
      type: string
    - jsonPath: .status.size
      name: Size
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.znodes
      name: Znodes
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: One backup of all data of a ZooKeeper ensemble, verified by reading
          it back with ZooKeeper's own code.
        properties:
          spec:
            description: The desired state.
            properties:
              clusterRef:
                description: The ZookeeperCluster to back up. It must be in the same
                  namespace as this resource.
                properties:
                  name:
                    description: Name of the ZookeeperCluster.
                    maxLength: 63
                    minLength: 1
                    type: string
                  namespace:
                    description: 'Namespace of the ZookeeperCluster. A ZookeeperBackup
                      or ZookeeperBackupSchedule must be in the same namespace as
                      the ZookeeperCluster. A ZookeeperUser or ZookeeperZnode may
                      be in any namespace that the ZookeeperCluster lists in spec.applications.namespaces.
                      Default: the namespace of this resource.'
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              importExisting:
                description: 'If true, this resource takes no backup. It imports the
                  ensemble''s newest backup in the storage that has the name of this
                  resource, and fails if there is none. Default: false.'
                type: boolean
              storage:
                description: 'Where the backup is stored: in object storage or on
                  a PVC.'
                properties:
                  azure:
                    description: Stores backups in Azure Blob Storage. If unset, s3,
                      gcs or claimName is required.
                    properties:
                      account:
                        description: Name of the storage account.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.account: use only the name of the storage
                            account, which has 3 to 24 lowercase letters and digits'
                          rule: self.matches(r'^\s*[a-z0-9]{3,24}\s*$')
                      container:
                        description: Name of an existing container in that account,
                          without a path.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.container: use only lowercase letters, digits
                            and single hyphens; put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9]+(-[a-z0-9]+)*\s*$')
                      endpoint:
                        description: 'URL of the account''s Blob service, without
                          the container, for example in a sovereign cloud. Default:
                          https://<account>.blob.core.windows.net.'
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.endpoint: must be a URL without the container
                            and without a SAS token, for example https://example.blob.core.usgovcloudapi.net'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                      proxy:
                        description: HTTP proxy for the requests to the storage and,
                          for workload identity, to Microsoft Entra ID. If unset,
                          the pods connect directly.
                        properties:
                          secretName:
                            description: Name of a Secret in the same namespace with
                              PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's
                              CA certificates in PROXY_CA. Its entry PROXY_URL must
                              equal url. If unset, the pods do not log in to the proxy.
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: URL of the proxy, with its port and without
                              a login, for example http://proxy.example.com:3128.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        description: Name of a Secret in the same namespace with either
                          AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN, and with ca.crt
                          for an endpoint with a private CA. If unset, backups use
                          the workload identity of their ServiceAccount.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - account
                    - container
                    type: object
                  claimName:
                    description: Stores backups on this existing PersistentVolumeClaim
                      (PVC) in the same namespace. Use storage that cannot fail together
                      with the members' volumes. If unset, s3, azure or gcs is required.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  gcs:
                    description: Stores backups in Google Cloud Storage. If unset,
                      s3, azure or claimName is required.
                    properties:
                      bucket:
                        description: Name of an existing bucket, without gs:// and
                          without a path.
                        maxLength: 222
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.bucket: use only lowercase letters, digits
                            and . - _; omit gs:// and put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\s*$')
                      endpoint:
                        description: 'URL of the service, without the bucket, for
                          example a regional endpoint. Default: https://storage.googleapis.com.'
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.endpoint: must be a URL without the bucket,
                            for example https://storage.europe-west3.rep.googleapis.com'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                      proxy:
                        description: HTTP proxy for the requests to the storage and,
                          for a service account key, to Google's token service. If
                          unset, the pods connect directly.
                        properties:
                          secretName:
                            description: Name of a Secret in the same namespace with
                              PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's
                              CA certificates in PROXY_CA. Its entry PROXY_URL must
                              equal url. If unset, the pods do not log in to the proxy.
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: URL of the proxy, with its port and without
                              a login, for example http://proxy.example.com:3128.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        description: Name of a Secret in the same namespace with a
                          service account key in key.json, and with ca.crt for an
                          endpoint with a private CA. If unset, backups use the workload
                          identity of their ServiceAccount.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                  keySecretName:
                    description: 'Name of a Secret in the same namespace with the
                      encryption key of the backups: 32 bytes in the entry "key",
                      for example from openssl rand -hex 32. Keep a copy outside the
                      Kubernetes cluster, because a restore requires the key. If unset,
                      backups are not encrypted.'
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  path:
                    description: 'Directory in the bucket or container (key prefix),
                      or on the PVC, for example backups/zk. Default: <namespace>/<ZookeeperCluster
                      name>.'
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'storage.path: invalid path; use letters, digits and
                        . _ = @ + - between slashes, for example backups/zk'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\s*$')&&!self.contains('..')
                  pod:
                    description: Identity and placement of the pods that access this
                      storage. If unset, the pods run where the members can and use
                      their ServiceAccount; a restore check uses the namespace's default
                      one.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: 'Additional annotations of the pods. Default:
                          none.'
                        maxProperties: 50
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: 'Additional labels of the pods. Default: none.'
                        maxProperties: 50
                        type: object
                      nodeAffinity:
                        description: 'Node affinity of the pods. A full restore ignores
                          this field. Default: that of the members.'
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
                        description: 'Labels that a node must have to run the pods.
                          A full restore ignores this field. Default: that of the
                          members.'
                        maxProperties: 50
                        type: object
                      serviceAccountName:
                        description: 'Existing ServiceAccount of backup, log, subtree
                          restore and check pods. A full restore runs in a member,
                          and ignores this field. Default: the members'' ServiceAccount,
                          and for a restore check the namespace''s default one.'
                        maxLength: 253
                        minLength: 1
                        type: string
                      tolerations:
                        description: 'Tolerations that let the pods run on tainted
                          nodes. A full restore ignores this field. Default: those
                          of the members.'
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
                    description: Stores backups in an Amazon S3 or S3-compatible bucket.
                      Set exactly one of s3, azure, gcs and claimName.
                    properties:
                      bucket:
                        description: Name of an existing S3 bucket, without s3://
                          and without a path. Capitals and underscores require an
                          endpoint with path-style URLs.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.bucket: use only letters, digits and . - _;
                            omit s3:// and put any directory in storage.path'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[^\W_][\w.-]*[^\W_]\s*$')
                      endpoint:
                        description: 'URL of an S3-compatible service, without the
                          bucket, for example https://minio.example.com:9000. Default:
                          the AWS endpoint of the region.'
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.endpoint: must be a URL without the bucket,
                            for example https://minio.example.com:9000'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                      forcePathStyle:
                        description: 'URL style for a custom endpoint. true: path-style
                          URLs. false: virtual-hosted-style URLs, with the bucket
                          in the host name, as Alibaba OSS and Huawei OBS require.
                          Default: true.'
                        type: boolean
                      kmsKeyId:
                        description: ID, ARN or alias of a KMS key. Uploads then request
                          SSE-KMS with this key, as some bucket policies require.
                          If unset, the bucket's default encryption applies.
                        maxLength: 2048
                        minLength: 1
                        type: string
                      proxy:
                        description: HTTP proxy for the requests to S3 and, for IRSA,
                          to AWS STS. If unset, the pods connect directly.
                        properties:
                          secretName:
                            description: Name of a Secret in the same namespace with
                              PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's
                              CA certificates in PROXY_CA. Its entry PROXY_URL must
                              equal url. If unset, the pods do not log in to the proxy.
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: URL of the proxy, with its port and without
                              a login, for example http://proxy.example.com:3128.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      region:
                        description: 'Region of the bucket, for example eu-west-1.
                          Default: us-east-1.'
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.region: invalid region; use a name such as
                            eu-west-1'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[A-Za-z0-9-]+\s*$')
                      secretName:
                        description: Name of a Secret in the same namespace with AWS_ACCESS_KEY_ID
                          and AWS_SECRET_ACCESS_KEY. Optional entries are AWS_SESSION_TOKEN,
                          and ca.crt for an endpoint with a private CA. If unset,
                          backups use the IAM role of their ServiceAccount (IRSA or
                          EKS Pod Identity).
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'storage: requires exactly one of s3, azure, gcs and claimName;
                    set one of them'
                  rule: '[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)'
            required:
            - clusterRef
            - storage
            type: object
            x-kubernetes-validations:
            - message: 'spec: cannot change after creation; create a new ZookeeperBackup
                instead'
              rule: self==oldSelf
          status:
            default:
              observedGeneration: -1
            description: The observed state. Only the operator writes it.
            properties:
              conditions:
                description: The conditions Ready (the backup is complete) and Stalled
                  (the backup has failed permanently).
                items:
                  properties:
                    lastTransitionTime:
                      description: Time when the status last changed (RFC 3339).
                      format: date-time
                      type: string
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
                      description: True, False or Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: Type of the condition, for example Ready.
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              sha256:
                description: SHA-256 checksum of the backup file, in hexadecimal.
                type: string
              size:
                description: Size of the backup file.
                type: string
              taken:
                description: Time when the data was copied. The backup contains every
                  write that was acknowledged before this time.
                type: string
              znodes:
                description: Number of znodes in the backup.
                type: integer
              zxid:
                description: ID (zxid) of the last transaction in the backup, in hexadecimal.
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 63 characters, because it is
            used as a label value; choose a shorter name'
          rule: self.metadata.name.size()<=63
    served: true
    storage: true
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .status.taken
      name: Taken
      type: string
    - jsonPath: .status.size
      name: Size
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.znodes
      name: Znodes
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    deprecated: true
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: One backup of all data of a ZooKeeper ensemble, verified by reading
          it back with ZooKeeper's own code. This version has the same fields as v1beta1;
          see that version for their descriptions.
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
                        - message: 'azure.account: use only the name of the storage
                            account, which has 3 to 24 lowercase letters and digits'
                          rule: self.matches(r'^\s*[a-z0-9]{3,24}\s*$')
                      container:
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.container: use only lowercase letters, digits
                            and single hyphens; put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9]+(-[a-z0-9]+)*\s*$')
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.endpoint: must be a URL without the container
                            and without a SAS token, for example https://example.blob.core.usgovcloudapi.net'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - account
                    - container
                    type: object
                  claimName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  gcs:
                    properties:
                      bucket:
                        maxLength: 222
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.bucket: use only lowercase letters, digits
                            and . - _; omit gs:// and put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\s*$')
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.endpoint: must be a URL without the bucket,
                            for example https://storage.europe-west3.rep.googleapis.com'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                  keySecretName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  path:
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'storage.path: invalid path; use letters, digits and
                        . _ = @ + - between slashes, for example backups/zk'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\s*$')&&!self.contains('..')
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
                        - message: 's3.bucket: use only letters, digits and . - _;
                            omit s3:// and put any directory in storage.path'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[^\W_][\w.-]*[^\W_]\s*$')
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.endpoint: must be a URL without the bucket,
                            for example https://minio.example.com:9000'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      region:
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.region: invalid region; use a name such as
                            eu-west-1'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[A-Za-z0-9-]+\s*$')
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'storage: requires exactly one of s3, azure, gcs and claimName;
                    set one of them'
                  rule: '[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)'
            required:
            - clusterRef
            - storage
            type: object
            x-kubernetes-validations:
            - message: 'spec: cannot change after creation; create a new ZookeeperBackup
                instead'
              rule: self==oldSelf
          status:
            default:
              observedGeneration: -1
            properties:
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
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
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 63 characters, because it is
            used as a label value; choose a shorter name'
          rule: self.metadata.name.size()<=63
    served: true
    storage: false
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeperbackupschedules.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    categories:
    - zookeeper
    kind: ZookeeperBackupSchedule
    listKind: ZookeeperBackupScheduleList
    plural: zookeeperbackupschedules
    shortNames:
    - zkschedule
    singular: zookeeperbackupschedule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .spec.schedule
      name: Schedule
      type: string
    - jsonPath: .status.lastTaken
      name: Last
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.next
      name: Next
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: A schedule for recurring backups of a ZooKeeper ensemble, with
          their retention.
        properties:
          spec:
            description: The desired state.
            properties:
              clusterRef:
                description: The ZookeeperCluster to back up. It must be in the same
                  namespace as this resource.
                properties:
                  name:
                    description: Name of the ZookeeperCluster.
                    maxLength: 63
                    minLength: 1
                    type: string
                  namespace:
                    description: 'Namespace of the ZookeeperCluster. A ZookeeperBackup
                      or ZookeeperBackupSchedule must be in the same namespace as
                      the ZookeeperCluster. A ZookeeperUser or ZookeeperZnode may
                      be in any namespace that the ZookeeperCluster lists in spec.applications.namespaces.
                      Default: the namespace of this resource.'
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              continuous:
                description: 'If true, an additional pod archives every transaction
                  within seconds (transaction log archiving). This enables point-in-time
                  recovery (PITR). Default: false.'
                type: boolean
              keep:
                description: Retention of this schedule's backups. A backup is deleted
                  only if neither keep.last nor keep.days keeps it. The newest backup
                  is never deleted.
                properties:
                  days:
                    description: 'Also keeps every backup that is younger than this
                      number of days, 0 to 3650. Default: 30.'
                    maximum: 3650
                    minimum: 0
                    type: integer
                  last:
                    description: 'Number of most recent backups to keep, 1 to 1000.
                      Default: 7.'
                    maximum: 1000
                    minimum: 1
                    type: integer
                type: object
              logPods:
                description: 'Number of pods that archive transactions if continuous
                  is true: 1 or 2. With 2, the failure of a node leaves no gap in
                  the archive. Each pod needs as much memory as a member. Default:
                  1.'
                maximum: 2
                minimum: 1
                type: integer
              schedule:
                description: When to take backups, as a cron expression (minute, hour,
                  day of month, month, day of week), for example "0 1 * * *" for every
                  day at 01:00. The macros of a Kubernetes CronJob, such as @daily,
                  also work. Backups must be at least ten minutes apart.
                maxLength: 100
                type: string
                x-kubernetes-validations:
                - message: 'schedule: must be a cron expression with five fields,
                    for example "0 1 * * *" (every day at 01:00)'
                  rule: self.matches(r'^\s*(@[A-Za-z]+|\S+(\s+\S+){4})\s*$')
                - message: 'schedule: the minute must be 0 to 59; use a cron expression
                    such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){0}(\b0*([0-5]?\d)\b|/[+]?\d+|[*?,+-])+(\s|$)')
                - message: 'schedule: the hour must be 0 to 23; use a cron expression
                    such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){1}(\b0*(1?\d|2[0-3])\b|/[+]?\d+|[*?,+-])+(\s|$)')
                - message: 'schedule: the day of the month must be 1 to 31; use a
                    cron expression such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){2}(\b0*([1-9]|[12]\d|3[01])\b|/[+]?\d+|[*?,+-])+(\s|$)')
                - message: 'schedule: the month must be 1 to 12 or JAN to DEC; use
                    a cron expression such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){3}(\b0*([1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\b|/[+]?\d+|[*?,+-])+(\s|$)')
                - message: 'schedule: the day of the week must be 0 to 7 or SUN to
                    SAT; use a cron expression such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){4}(\b0*([0-7]|sun|mon|tue|wed|thu|fri|sat)\b|/[+]?\d+|[*?,+-])+(\s|$)')
              storage:
                description: 'Where the backups are stored: in object storage or on
                  a PVC.'
                properties:
                  azure:
                    description: Stores backups in Azure Blob Storage. If unset, s3,
                      gcs or claimName is required.
                    properties:
                      account:
                        description: Name of the storage account.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.account: use only the name of the storage
                            account, which has 3 to 24 lowercase letters and digits'
                          rule: self.matches(r'^\s*[a-z0-9]{3,24}\s*$')
                      container:
                        description: Name of an existing container in that account,
                          without a path.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.container: use only lowercase letters, digits
                            and single hyphens; put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9]+(-[a-z0-9]+)*\s*$')
                      endpoint:
                        description: 'URL of the account''s Blob service, without
                          the container, for example in a sovereign cloud. Default:
                          https://<account>.blob.core.windows.net.'
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.endpoint: must be a URL without the container
                            and without a SAS token, for example https://example.blob.core.usgovcloudapi.net'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                      proxy:
                        description: HTTP proxy for the requests to the storage and,
                          for workload identity, to Microsoft Entra ID. If unset,
                          the pods connect directly.
                        properties:
                          secretName:
                            description: Name of a Secret in the same namespace with
                              PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's
                              CA certificates in PROXY_CA. Its entry PROXY_URL must
                              equal url. If unset, the pods do not log in to the proxy.
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: URL of the proxy, with its port and without
                              a login, for example http://proxy.example.com:3128.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        description: Name of a Secret in the same namespace with either
                          AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN, and with ca.crt
                          for an endpoint with a private CA. If unset, backups use
                          the workload identity of their ServiceAccount.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - account
                    - container
                    type: object
                  claimName:
                    description: Stores backups on this existing PersistentVolumeClaim
                      (PVC) in the same namespace. Use storage that cannot fail together
                      with the members' volumes. If unset, s3, azure or gcs is required.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  gcs:
                    description: Stores backups in Google Cloud Storage. If unset,
                      s3, azure or claimName is required.
                    properties:
                      bucket:
                        description: Name of an existing bucket, without gs:// and
                          without a path.
                        maxLength: 222
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.bucket: use only lowercase letters, digits
                            and . - _; omit gs:// and put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\s*$')
                      endpoint:
                        description: 'URL of the service, without the bucket, for
                          example a regional endpoint. Default: https://storage.googleapis.com.'
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.endpoint: must be a URL without the bucket,
                            for example https://storage.europe-west3.rep.googleapis.com'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                      proxy:
                        description: HTTP proxy for the requests to the storage and,
                          for a service account key, to Google's token service. If
                          unset, the pods connect directly.
                        properties:
                          secretName:
                            description: Name of a Secret in the same namespace with
                              PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's
                              CA certificates in PROXY_CA. Its entry PROXY_URL must
                              equal url. If unset, the pods do not log in to the proxy.
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: URL of the proxy, with its port and without
                              a login, for example http://proxy.example.com:3128.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        description: Name of a Secret in the same namespace with a
                          service account key in key.json, and with ca.crt for an
                          endpoint with a private CA. If unset, backups use the workload
                          identity of their ServiceAccount.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                  keySecretName:
                    description: 'Name of a Secret in the same namespace with the
                      encryption key of the backups: 32 bytes in the entry "key",
                      for example from openssl rand -hex 32. Keep a copy outside the
                      Kubernetes cluster, because a restore requires the key. If unset,
                      backups are not encrypted.'
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  path:
                    description: 'Directory in the bucket or container (key prefix),
                      or on the PVC, for example backups/zk. Default: <namespace>/<ZookeeperCluster
                      name>.'
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'storage.path: invalid path; use letters, digits and
                        . _ = @ + - between slashes, for example backups/zk'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\s*$')&&!self.contains('..')
                  pod:
                    description: Identity and placement of the pods that access this
                      storage. If unset, the pods run where the members can and use
                      their ServiceAccount; a restore check uses the namespace's default
                      one.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: 'Additional annotations of the pods. Default:
                          none.'
                        maxProperties: 50
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: 'Additional labels of the pods. Default: none.'
                        maxProperties: 50
                        type: object
                      nodeAffinity:
                        description: 'Node affinity of the pods. A full restore ignores
                          this field. Default: that of the members.'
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
                        description: 'Labels that a node must have to run the pods.
                          A full restore ignores this field. Default: that of the
                          members.'
                        maxProperties: 50
                        type: object
                      serviceAccountName:
                        description: 'Existing ServiceAccount of backup, log, subtree
                          restore and check pods. A full restore runs in a member,
                          and ignores this field. Default: the members'' ServiceAccount,
                          and for a restore check the namespace''s default one.'
                        maxLength: 253
                        minLength: 1
                        type: string
                      tolerations:
                        description: 'Tolerations that let the pods run on tainted
                          nodes. A full restore ignores this field. Default: those
                          of the members.'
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
                    description: Stores backups in an Amazon S3 or S3-compatible bucket.
                      Set exactly one of s3, azure, gcs and claimName.
                    properties:
                      bucket:
                        description: Name of an existing S3 bucket, without s3://
                          and without a path. Capitals and underscores require an
                          endpoint with path-style URLs.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.bucket: use only letters, digits and . - _;
                            omit s3:// and put any directory in storage.path'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[^\W_][\w.-]*[^\W_]\s*$')
                      endpoint:
                        description: 'URL of an S3-compatible service, without the
                          bucket, for example https://minio.example.com:9000. Default:
                          the AWS endpoint of the region.'
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.endpoint: must be a URL without the bucket,
                            for example https://minio.example.com:9000'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                      forcePathStyle:
                        description: 'URL style for a custom endpoint. true: path-style
                          URLs. false: virtual-hosted-style URLs, with the bucket
                          in the host name, as Alibaba OSS and Huawei OBS require.
                          Default: true.'
                        type: boolean
                      kmsKeyId:
                        description: ID, ARN or alias of a KMS key. Uploads then request
                          SSE-KMS with this key, as some bucket policies require.
                          If unset, the bucket's default encryption applies.
                        maxLength: 2048
                        minLength: 1
                        type: string
                      proxy:
                        description: HTTP proxy for the requests to S3 and, for IRSA,
                          to AWS STS. If unset, the pods connect directly.
                        properties:
                          secretName:
                            description: Name of a Secret in the same namespace with
                              PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's
                              CA certificates in PROXY_CA. Its entry PROXY_URL must
                              equal url. If unset, the pods do not log in to the proxy.
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: URL of the proxy, with its port and without
                              a login, for example http://proxy.example.com:3128.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      region:
                        description: 'Region of the bucket, for example eu-west-1.
                          Default: us-east-1.'
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.region: invalid region; use a name such as
                            eu-west-1'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[A-Za-z0-9-]+\s*$')
                      secretName:
                        description: Name of a Secret in the same namespace with AWS_ACCESS_KEY_ID
                          and AWS_SECRET_ACCESS_KEY. Optional entries are AWS_SESSION_TOKEN,
                          and ca.crt for an endpoint with a private CA. If unset,
                          backups use the IAM role of their ServiceAccount (IRSA or
                          EKS Pod Identity).
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'storage: requires exactly one of s3, azure, gcs and claimName;
                    set one of them'
                  rule: '[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)'
              suspend:
                description: 'If true, the schedule takes no backups and archives
                  no transactions. Default: false.'
                type: boolean
              timeZone:
                description: 'IANA time zone of the schedule, for example Europe/Berlin.
                  Default: UTC.'
                maxLength: 64
                type: string
            required:
            - clusterRef
            - schedule
            - storage
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state. Only the operator writes it.
            properties:
              checkedStorage:
                description: Fingerprint of the last storage in which a check or a
                  backup has succeeded.
                type: string
              conditions:
                description: 'The conditions Ready, LogStored and LogContinuous (only
                  with continuous: true), and Stalled (no backups are taken until
                  you edit the schedule).'
                items:
                  properties:
                    lastTransitionTime:
                      description: Time when the status last changed (RFC 3339).
                      format: date-time
                      type: string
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
                      description: True, False or Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: Type of the condition, for example Ready.
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              firstBackupPending:
                description: True until the backup that a new schedule takes immediately
                  has completed.
                type: boolean
              lastBackup:
                description: Name of the most recent successful ZookeeperBackup.
                type: string
              lastTaken:
                description: Time of the most recent successful backup.
                type: string
              next:
                description: Time when the next backup is due.
                type: string
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              restorable:
                description: 'With continuous: true, the ten newest time ranges that
                  point-in-time recovery can restore, oldest first.'
                items:
                  properties:
                    from:
                      description: Earliest target time of the range.
                      type: string
                    to:
                      description: Latest target time of the range. Absent while transactions
                        are being archived.
                      type: string
                  type: object
                type: array
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 50 characters, because backup
            names start with it; choose a shorter name'
          rule: self.metadata.name.size()<=50
    served: true
    storage: true
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .spec.schedule
      name: Schedule
      type: string
    - jsonPath: .status.lastTaken
      name: Last
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.next
      name: Next
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    deprecated: true
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A schedule for recurring backups of a ZooKeeper ensemble, with
          their retention. This version has the same fields as v1beta1; see that version
          for their descriptions.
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
              continuous:
                type: boolean
              keep:
                properties:
                  days:
                    maximum: 3650
                    minimum: 0
                    type: integer
                  last:
                    maximum: 1000
                    minimum: 1
                    type: integer
                type: object
              logPods:
                maximum: 2
                minimum: 1
                type: integer
              schedule:
                maxLength: 100
                type: string
                x-kubernetes-validations:
                - message: 'schedule: must be a cron expression with five fields,
                    for example "0 1 * * *" (every day at 01:00)'
                  rule: self.matches(r'^\s*(@[A-Za-z]+|\S+(\s+\S+){4})\s*$')
                - message: 'schedule: the minute must be 0 to 59; use a cron expression
                    such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){0}(\b0*([0-5]?\d)\b|/[+]?\d+|[*?,+-])+(\s|$)')
                - message: 'schedule: the hour must be 0 to 23; use a cron expression
                    such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){1}(\b0*(1?\d|2[0-3])\b|/[+]?\d+|[*?,+-])+(\s|$)')
                - message: 'schedule: the day of the month must be 1 to 31; use a
                    cron expression such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){2}(\b0*([1-9]|[12]\d|3[01])\b|/[+]?\d+|[*?,+-])+(\s|$)')
                - message: 'schedule: the month must be 1 to 12 or JAN to DEC; use
                    a cron expression such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){3}(\b0*([1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\b|/[+]?\d+|[*?,+-])+(\s|$)')
                - message: 'schedule: the day of the week must be 0 to 7 or SUN to
                    SAT; use a cron expression such as "0 1 * * *" (daily at 01:00)'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||!self.matches(r'^\s*\S+(\s+\S+){4}\s*$')||self.matches(r'(?i)^\s*(\S+\s+){4}(\b0*([0-7]|sun|mon|tue|wed|thu|fri|sat)\b|/[+]?\d+|[*?,+-])+(\s|$)')
              storage:
                properties:
                  azure:
                    properties:
                      account:
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.account: use only the name of the storage
                            account, which has 3 to 24 lowercase letters and digits'
                          rule: self.matches(r'^\s*[a-z0-9]{3,24}\s*$')
                      container:
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.container: use only lowercase letters, digits
                            and single hyphens; put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9]+(-[a-z0-9]+)*\s*$')
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.endpoint: must be a URL without the container
                            and without a SAS token, for example https://example.blob.core.usgovcloudapi.net'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - account
                    - container
                    type: object
                  claimName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  gcs:
                    properties:
                      bucket:
                        maxLength: 222
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.bucket: use only lowercase letters, digits
                            and . - _; omit gs:// and put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\s*$')
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.endpoint: must be a URL without the bucket,
                            for example https://storage.europe-west3.rep.googleapis.com'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                  keySecretName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  path:
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'storage.path: invalid path; use letters, digits and
                        . _ = @ + - between slashes, for example backups/zk'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\s*$')&&!self.contains('..')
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
                        - message: 's3.bucket: use only letters, digits and . - _;
                            omit s3:// and put any directory in storage.path'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[^\W_][\w.-]*[^\W_]\s*$')
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.endpoint: must be a URL without the bucket,
                            for example https://minio.example.com:9000'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      region:
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.region: invalid region; use a name such as
                            eu-west-1'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[A-Za-z0-9-]+\s*$')
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'storage: requires exactly one of s3, azure, gcs and claimName;
                    set one of them'
                  rule: '[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)'
              suspend:
                type: boolean
              timeZone:
                maxLength: 64
                type: string
            required:
            - clusterRef
            - schedule
            - storage
            type: object
          status:
            default:
              observedGeneration: -1
            properties:
              checkedStorage:
                type: string
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              firstBackupPending:
                type: boolean
              lastBackup:
                type: string
              lastTaken:
                type: string
              next:
                type: string
              observedGeneration:
                type: integer
              restorable:
                items:
                  properties:
                    from:
                      type: string
                    to:
                      type: string
                  type: object
                type: array
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 50 characters, because backup
            names start with it; choose a shorter name'
          rule: self.metadata.name.size()<=50
    served: true
    storage: false
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeperclusters.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    categories:
    - zookeeper
    kind: ZookeeperCluster
    listKind: ZookeeperClusterList
    plural: zookeeperclusters
    shortNames:
    - zk
    - zkc
    singular: zookeepercluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.ready
      name: Ready
      type: string
    - jsonPath: .status.quorum.leader
      name: Leader
      type: string
    - jsonPath: .status.version
      name: Version
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.quorum.summary
      name: Quorum
      priority: 1
      type: string
    - jsonPath: .status.rollout.revision
      name: Revision
      priority: 1
      type: string
    - jsonPath: .status.endpoint
      name: Endpoint
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: An Apache ZooKeeper ensemble that the Quorate operator manages.
        properties:
          spec:
            description: Desired state of the ensemble.
            properties:
              adopt:
                description: Takes over a running ensemble of the same name in place,
                  with its volumes. Keep this object after the adoption, because the
                  names of the members depend on it.
                properties:
                  from:
                    description: 'What manages the existing ensemble. PravegaOperator:
                      the pravega or adobe ZooKeeper operator. StatefulSet: a Helm
                      chart or plain manifests. PravegaResource: the operator sets
                      this when it serves pravega''s ZookeeperCluster; a missing ensemble
                      is created. A change to or from StatefulSet restarts the voters.
                      Changing this field is not safe after members have started.'
                    enum:
                    - PravegaOperator
                    - PravegaResource
                    - StatefulSet
                    type: string
                  logins:
                    description: 'The DIGEST-MD5 logins of the previous servers. The
                      adoption waits until a ZookeeperUser provides each of them.
                      Default: none. Changing this field does not restart members.'
                    items:
                      type: string
                    maxItems: 200
                    type: array
                  members:
                    description: Keeps the members compatible with previous servers
                      that use TLS or SASL, so that you can roll back. Requires spec.tls.
                      When you remove this object, the members switch to the operator's
                      certificates in up to five rolling restarts. Changing its fields
                      does not restart members.
                    properties:
                      saslSecretName:
                        description: 'Name of a Secret with the DIGEST-MD5 login that
                          the previous servers send to each other: username and password.
                          Default: they do not use SASL with each other.'
                        maxLength: 253
                        type: string
                      tlsSecretName:
                        description: 'Name of a Secret with the certificate that the
                          previous servers present to each other: tls.crt, tls.key
                          and ca.crt as PEM. Default: they do not use TLS with each
                          other.'
                        maxLength: 253
                        type: string
                    type: object
                  services:
                    description: 'Names of existing Services that clients use. The
                      operator routes them to the members. A Service that you remove
                      from this list still routes to them, and is deleted with the
                      ensemble. Default: none. Changing this field takes effect without
                      a restart.'
                    items:
                      type: string
                    maxItems: 10
                    type: array
                  subPath:
                    description: 'Directory on each data volume that contains myid
                      and version-2, for example data. Default: the root of the volume.
                      Changing this field causes a rolling restart.'
                    maxLength: 128
                    type: string
                  tlsClientPort:
                    description: 'The TLS port of the previous servers. Members also
                      accept TLS on this port, and spec.tls.certificate need not cover
                      the operator''s host names. Default: none. Changing this field
                      causes a rolling restart.'
                    maximum: 65535
                    minimum: 1024
                    type: integer
                required:
                - from
                type: object
              applications:
                description: Allows ZookeeperUsers and ZookeeperZnodes from other
                  namespaces. Changing its fields takes effect without a restart.
                properties:
                  namespaces:
                    description: 'Other namespaces whose ZookeeperUsers and ZookeeperZnodes
                      may refer to this ensemble, or "*" for all. Each namespace gets
                      its znodes under /<namespace>. If networkPolicy.clients is unset,
                      the NetworkPolicy also admits their pods. Default: none.'
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-validations:
                    - message: 'applications.namespaces: invalid namespace name; use
                        lowercase letters, digits and dashes, or "*" for all namespaces'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.all(n,n=='*'||n.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))
                type: object
              clientService:
                description: Settings of the Service <name>-client, to which clients
                  connect on port 2181. Changing its fields takes effect without a
                  restart.
                properties:
                  annotations:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 4096
                      type: string
                    description: 'Annotations of the client Service. Default: none.'
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  externalTrafficPolicy:
                    description: 'Traffic policy of all NodePort and LoadBalancer
                      Services: Cluster or Local. Local preserves client IP addresses,
                      but only nodes that run a member accept traffic. Default: Cluster.'
                    enum:
                    - Cluster
                    - Local
                    type: string
                  labels:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 63
                      type: string
                    description: 'Additional labels of the client Service. Default:
                      none.'
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: invalid label value; use at most 63 letters, digits
                        and - _ . and start and end with a letter or digit
                      rule: self.all(k,self[k].matches(r'^([^\W_]([-\w.]{0,61}[^\W_])?)?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  loadBalancerSourceRanges:
                    description: CIDR ranges that may connect through the load balancers,
                      for example 203.0.113.0/24, if your provider supports this.
                      If unset, all addresses may connect.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: 'clientService.loadBalancerSourceRanges: invalid CIDR
                        range; use a value such as 203.0.113.0/24'
                      rule: self.all(r,r.matches('^[0-9a-fA-F.:]{2,45}/[0-9]{1,3}$'))
                  perMember:
                    description: Creates one Service <name>-outside-<number> per voter,
                      for clients outside the Kubernetes cluster. If unset, there
                      are no such Services.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: 'Annotations of the per-member Services. {member}
                          is replaced by the pod name. Default: none.'
                        maxProperties: 50
                        type: object
                      host:
                        description: 'Host name or IP address that is published to
                          clients and added to the certificate. {member} is replaced
                          by the pod name, as in {member}.example.com. Default: the
                          address of the load balancer.'
                        maxLength: 200
                        type: string
                      type:
                        description: 'Type of the per-member Services: LoadBalancer
                          or NodePort. NodePort requires host.'
                        enum:
                        - ClusterIP
                        - LoadBalancer
                        - NodePort
                        type: string
                    required:
                    - type
                    type: object
                    x-kubernetes-validations:
                    - message: 'clientService.perMember: not reachable by external
                        clients; set type: LoadBalancer, or type: NodePort with a
                        host'
                      rule: self.type=='LoadBalancer'||self.type=='NodePort'&&has(self.host)
                  trafficDistribution:
                    description: 'Routes new connections of the client Service to
                      a nearby member: PreferClose or PreferSameZone for the client''s
                      zone, or PreferSameNode. PreferClose requires Kubernetes 1.31,
                      and the others 1.34. If unset, connections go to any member.'
                    enum:
                    - PreferClose
                    - PreferSameNode
                    - PreferSameZone
                    type: string
                  type:
                    description: 'Type of the client Service: ClusterIP, NodePort
                      or LoadBalancer. Default: ClusterIP.'
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - NodePort
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'clientService.loadBalancerSourceRanges: requires a load
                    balancer; set type: LoadBalancer, or use networkPolicy.clients'
                  rule: '!has(self.loadBalancerSourceRanges)||size(self.loadBalancerSourceRanges)==0||has(self.type)&&self.type==''LoadBalancer''||has(self.perMember)&&self.perMember.type==''LoadBalancer'''
              commonMetadata:
                description: Labels and annotations of every object that the operator
                  creates for this ensemble, including pods and PVCs. More specific
                  fields, such as pod.labels, win. Changing its fields causes a rolling
                  restart.
                properties:
                  annotations:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 4096
                      type: string
                    description: 'Annotations of all objects. Default: none. Changing
                      this field causes a rolling restart.'
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  labels:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 63
                      type: string
                    description: 'Labels of all objects. Default: none. Changing this
                      field causes a rolling restart.'
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: invalid label value; use at most 63 letters, digits
                        and - _ . and start and end with a letter or digit
                      rule: self.all(k,self[k].matches(r'^([^\W_]([-\w.]{0,61}[^\W_])?)?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                type: object
              config:
                description: 'ZooKeeper settings (zoo.cfg), for example tickTime:
                  2000. Quotes are optional. Keys that the operator manages or that
                  put data at risk are rejected. Unknown keys are reported and ignored.
                  See docs/reference/zoo-cfg.md. Default: none. Changing this field
                  causes a rolling restart.'
                maxProperties: 100
                type: object
                x-kubernetes-preserve-unknown-fields: true
              diagnosis:
                description: Thresholds of the diagnostic rules, and the performance
                  probe. Changing its fields does not restart members.
                properties:
                  performanceProbe:
                    description: A probe that sends client requests to each member
                      to measure latency and availability.
                    properties:
                      enabled:
                        description: 'If true, the operator measures the latency and
                          availability of each member. Per member, this uses one session,
                          plus two writes, a sync and a read per interval. Default:
                          false.'
                        type: boolean
                      intervalSeconds:
                        description: 'Seconds between two measurements, 5 to 3600.
                          Default: 10.'
                        maximum: 3600
                        minimum: 5
                        type: integer
                    type: object
                  thresholds:
                    additionalProperties:
                      type: number
                    description: 'Overrides the thresholds of diagnostic rules, by
                      rule name. For example, SlowLogDisk: 50 reports an average fsync
                      time above 50 ms. See docs/reference/diagnostic-rules.md. Default:
                      the operator''s thresholds.'
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: 'diagnosis.thresholds: a key is not a rule with a threshold;
                        use a rule from docs/reference/diagnostic-rules.md, such as
                        SlowLogDisk'
                      rule: self.all(k,k in['DiskFilling','FileDescriptors','HeapPressure','ProcessorLimit','ZxidRollOver','AuthFailures','ConnectionChurn','ConnectionImbalance','ConnectionLimit','ContainerRestarted','DataDivergence','DataTooLarge','EphemeralSurge','HeapFilling','LaggingMember','LeaderFlapping','LongPauses','OversizeData','PendingSyncs','ProbeSlow','QuotaNearlyUsed','RequestQueue','SaslLoginFailures','SessionsExpiring','SlowElection','SlowLogDisk','SlowReads','SlowSnapshots','SlowSync','SlowWrites','SyncLoops','ThrottlingActive','TooManyNodes','TooManyWatches','UnrecoverableError','WatchStorm'])
                    - message: 'diagnosis.thresholds: values must not be negative,
                        and percentages must be below 100, for example DiskFilling:
                        80'
                      rule: self.all(k,self[k]>=0.0&&(self[k]<100.0||!(k in['DiskFilling','FileDescriptors','HeapPressure','ProcessorLimit','ZxidRollOver'])))
                type: object
              firstServerId:
                description: 'Server ID (myid) of the first voter, 0 to 91, for an
                  adopted or migrated ensemble. Server IDs are permanent, so keep
                  this value. Default: 1. Changing this field is not safe after members
                  have started.'
                maximum: 91
                minimum: 0
                type: integer
              image:
                description: 'Container image of the members, with a tag or digest.
                  It must contain the ZooKeeper version in spec.version, its zkServer.sh,
                  bash and standard shell tools. Default: docker.io/library/zookeeper:<version>.
                  Changing this field causes a rolling restart.'
                maxLength: 512
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'image: invalid image reference; use a lowercase name without
                    a protocol, such as docker.io/library/zookeeper:3.9.7'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||self.matches(r'^([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*(:[0-9]{1,5})?/)?[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*(/[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@[A-Za-z0-9_.+-]+:[0-9A-Fa-f]{32,})?$')
              jvm:
                description: Heap size and options of the members' Java virtual machine
                  (JVM). Changing its fields causes a rolling restart.
                properties:
                  heap:
                    description: 'JVM heap size (-Xms and -Xmx), for example 512Mi.
                      Must be less than the memory limit. Default: 60% of the memory
                      limit. Changing this field causes a rolling restart.'
                    maxLength: 20
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a quantity from 48Mi to 1Ti, for example 512Mi;
                        omit it to use 60% of the memory limit
                      reason: FieldValueForbidden
                      rule: type(self)in[int]?self>=50331648&&self<=1099511627776:isQuantity(self)&&quantity(self).compareTo(quantity('48Mi'))>=0&&quantity(self).compareTo(quantity('1Ti'))<=0
                  options:
                    description: 'Additional JVM options, one per entry, for example
                      -XX:+UseG1GC. Set the heap size in jvm.heap, and ZooKeeper properties
                      in spec.config. Default: none. Changing this field causes a
                      rolling restart.'
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: 'jvm.options: invalid JVM option; use one option per
                        entry, without spaces, quotes or shell characters'
                      rule: self.all(o,o.matches(r'^(-X[a-z]|-XX:|-D|-javaagent:|-agentlib:|-agentpath:|-verbose|-ea|-da|-server|--add-(opens|exports|modules|reads)=|--enable-).*$')&&o.matches(r'^[A-Za-z0-9_.,:=/+%@~^*-]+$'))
                    - message: 'jvm.options: heap options are not allowed; set jvm.heap
                        instead'
                      rule: self.all(o,!o.matches(r'^-XX:.*RAM.*$'))
                    - message: 'jvm.options: an option overrides one that the operator
                        sets; remove the option for file.encoding, java.security.properties,
                        logback.configurationFile, OnOutOfMemoryError, Flags or VMOptionsFile'
                      rule: self.all(o,o.matches(r'^(-Dfile.encoding=(?i:UTF-?8)|-Djava.security.properties=/quorate/config/java.security)$')||!o.matches(r'^(-Djava\.security\.properties=.*|-Dlogback\.configurationFile=.*|-Dfile\.encoding=.*|-XX:-ExitOnOutOfMemoryError|-XX:OnOutOfMemoryError=.*|-XX:Flags=.*|-XX:VMOptionsFile=.*)$'))
                type: object
              logging:
                description: Level and format of the members' logs, which go to standard
                  output. Changing its fields causes a rolling restart.
                properties:
                  format:
                    description: 'Log format: Text, or JSON with one object per line.
                      Default: Text. Changing this field causes a rolling restart.'
                    enum:
                    - JSON
                    - Text
                    type: string
                  level:
                    description: 'Log level of the members: TRACE, DEBUG, INFO, WARN,
                      ERROR or OFF. Default: INFO. Changing this field causes a rolling
                      restart.'
                    enum:
                    - DEBUG
                    - ERROR
                    - INFO
                    - "OFF"
                    - TRACE
                    - WARN
                    type: string
                  loggers:
                    additionalProperties:
                      enum:
                      - DEBUG
                      - ERROR
                      - INFO
                      - "OFF"
                      - TRACE
                      - WARN
                      type: string
                    description: 'Log levels of individual loggers, for example org.apache.zookeeper.server.quorum:
                      DEBUG. Default: none. Changing this field causes a rolling restart.'
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: 'logging.loggers: invalid logger name; use only letters,
                        digits and . _ $, for example org.apache.zookeeper.server.quorum'
                      rule: self.all(k,k.matches('^[A-Za-z0-9_.$]{1,200}$'))
                type: object
              memberTls:
                description: 'Whether members use mutual TLS (mTLS) with each other.
                  If false, any pod that reaches ports 2888 and 3888 can read and
                  change all data, so restrict them, for example with a service mesh.
                  A change causes three rolling restarts. Default: true. Changing
                  this field causes a rolling restart.'
                type: boolean
              migrateFrom:
                description: Migrates the data and client sessions of an external
                  (source) ensemble to this one. It has no effect once no source server
                  is a voter. Changing its fields adds or removes members, one at
                  a time.
                properties:
                  servers:
                    description: Server lines from the configuration of the source
                      ensemble, for example server.1=host:2888:3888;2181. The last
                      server in this list leaves first. Changing this field adds or
                      removes members, one at a time.
                    items:
                      type: string
                    maxItems: 9
                    type: array
                  until:
                    description: 'How far the migration proceeds. Following: the members
                      replicate the source ensemble without a vote (use it to roll
                      back, too). Moved: the members replace the source servers as
                      voters, one at a time. Default: Following. Changing this field
                      adds or removes members, one at a time.'
                    enum:
                    - Following
                    - Moved
                    type: string
                required:
                - servers
                type: object
              networkPolicy:
                description: Creates a NetworkPolicy that restricts access to the
                  members. Members and the operator's namespace always have access.
                  List at least one peer. Access is not restricted while external
                  servers are part of the ensemble. Changing its fields takes effect
                  without a restart.
                properties:
                  clients:
                    description: 'NetworkPolicy peers that may connect as clients,
                      for example podSelector: {matchLabels: {app: kafka}}. Default:
                      all pods in this namespace and in spec.applications.namespaces.'
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    maxItems: 50
                    type: array
                  members:
                    description: 'Additional NetworkPolicy peers for traffic between
                      members. If kube-proxy masquerades all Service traffic, list
                      the node addresses, for example ipBlock: {cidr: 10.0.0.0/16}.
                      Default: none.'
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    maxItems: 50
                    type: array
                  monitoring:
                    description: 'NetworkPolicy peers that may scrape the members''
                      metrics on port 7000. Default: none.'
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    maxItems: 50
                    type: array
                type: object
                x-kubernetes-validations:
                - message: 'lists no peers, so it would restrict nothing; set clients,
                    for example to [{podSelector: {}}] for this namespace, or remove
                    networkPolicy'
                  optionalOldSelf: true
                  rule: size(self.?clients.orValue([]))+size(self.?monitoring.orValue([]))+size(self.?members.orValue([]))>0||self
                    in[?oldSelf]
              observers:
                description: Observers are members that do not vote. They add read
                  capacity without slowing down writes.
                properties:
                  pod:
                    description: 'Pod settings of the observers. Replaces all of spec.pod
                      for them. Default: spec.pod. Changing its fields causes a rolling
                      restart of the observers.'
                    properties:
                      affinity:
                        description: See spec.pod.affinity. Changing this field causes
                          a rolling restart of the observers.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      annotations:
                        additionalProperties:
                          anyOf:
                          - enum:
                            - a string; put numbers and booleans in quotes
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                          maxLength: 4096
                          type: string
                        description: See spec.pod.annotations. Changing this field
                          causes a rolling restart of the observers.
                        maxProperties: 50
                        type: object
                      imagePullSecrets:
                        description: See spec.pod.imagePullSecrets. Changing this
                          field causes a rolling restart of the observers.
                        items:
                          properties:
                            name:
                              type: string
                          type: object
                        maxItems: 20
                        type: array
                      labels:
                        additionalProperties:
                          anyOf:
                          - enum:
                            - a string; put numbers and booleans in quotes
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                          maxLength: 63
                          type: string
                        description: See spec.pod.labels. Changing this field causes
                          a rolling restart of the observers.
                        maxProperties: 50
                        type: object
                      nodeSelector:
                        additionalProperties:
                          anyOf:
                          - enum:
                            - a string; put numbers and booleans in quotes
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                          maxLength: 63
                          type: string
                        description: See spec.pod.nodeSelector. Changing this field
                          causes a rolling restart of the observers.
                        maxProperties: 50
                        type: object
                      priorityClassName:
                        description: See spec.pod.priorityClassName. Changing this
                          field causes a rolling restart of the observers.
                        maxLength: 253
                        type: string
                      resources:
                        description: See spec.pod.resources. Changing this field causes
                          a rolling restart of the observers.
                        properties:
                          claims:
                            items:
                              properties:
                                name:
                                  type: string
                                request:
                                  type: string
                              type: object
                            type: array
                          limits:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          requests:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        type: object
                      securityContext:
                        description: See spec.pod.securityContext. Changing this field
                          causes a rolling restart of the observers.
                        properties:
                          appArmorProfile:
                            properties:
                              localhostProfile:
                                type: string
                              type:
                                type: string
                            type: object
                          fsGroup:
                            type: integer
                          fsGroupChangePolicy:
                            type: string
                          runAsGroup:
                            type: integer
                          runAsNonRoot:
                            type: boolean
                          runAsUser:
                            type: integer
                          seLinuxChangePolicy:
                            type: string
                          seLinuxOptions:
                            properties:
                              level:
                                type: string
                              role:
                                type: string
                              type:
                                type: string
                              user:
                                type: string
                            type: object
                          seccompProfile:
                            properties:
                              localhostProfile:
                                type: string
                              type:
                                type: string
                            type: object
                          supplementalGroups:
                            items:
                              type: integer
                            type: array
                          supplementalGroupsPolicy:
                            type: string
                          sysctls:
                            items:
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                              type: object
                            type: array
                          windowsOptions:
                            properties:
                              gmsaCredentialSpec:
                                type: string
                              gmsaCredentialSpecName:
                                type: string
                              hostProcess:
                                type: boolean
                              runAsUserName:
                                type: string
                            type: object
                        type: object
                      serviceAccountName:
                        description: See spec.pod.serviceAccountName. Changing this
                          field causes a rolling restart of the observers.
                        maxLength: 253
                        type: string
                      template:
                        description: See spec.pod.template. Changing this field causes
                          a rolling restart of the observers.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      terminationGracePeriodSeconds:
                        description: See spec.pod.terminationGracePeriodSeconds. Changing
                          this field causes a rolling restart of the observers.
                        maximum: 3600
                        minimum: 10
                        type: integer
                      tolerations:
                        description: See spec.pod.tolerations. Changing this field
                          causes a rolling restart of the observers.
                        items:
                          properties:
                            effect:
                              maxLength: 63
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
                      topologySpreadConstraints:
                        description: See spec.pod.topologySpreadConstraints. Changing
                          this field causes a rolling restart of the observers.
                        items:
                          properties:
                            labelSelector:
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
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                            matchLabelKeys:
                              items:
                                type: string
                              type: array
                            maxSkew:
                              type: integer
                            minDomains:
                              type: integer
                            nodeAffinityPolicy:
                              type: string
                            nodeTaintsPolicy:
                              type: string
                            topologyKey:
                              type: string
                            whenUnsatisfiable:
                              type: string
                          type: object
                        maxItems: 20
                        type: array
                    type: object
                  replicas:
                    description: 'Number of observers, 0 to 100. When you remove the
                      last observers, their StatefulSet, their Service and retained
                      PVCs stay. Default: 0. Changing this field adds or removes members,
                      one at a time.'
                    maximum: 100
                    minimum: 0
                    type: integer
                  storage:
                    description: 'Storage of the observers. Replaces all of spec.storage
                      for them, but inherits retention if you omit it. Default: spec.storage.'
                    properties:
                      acknowledgeDataLoss:
                        description: See spec.storage.acknowledgeDataLoss. Changing
                          this field does not restart members.
                        type: boolean
                      data:
                        description: See spec.storage.data.
                        properties:
                          annotations:
                            additionalProperties:
                              type: string
                            description: See spec.storage.data.annotations. Changing
                              this field updates the PVCs without a restart.
                            maxProperties: 50
                            type: object
                          labels:
                            additionalProperties:
                              type: string
                            description: See spec.storage.data.labels. Changing this
                              field updates the PVCs without a restart.
                            maxProperties: 50
                            type: object
                          maxSize:
                            description: See spec.storage.data.maxSize. Changing this
                              field does not restart members.
                            maxLength: 20
                            type: string
                          size:
                            description: See spec.storage.data.size. Changing this
                              field expands the volumes one at a time, while members
                              run.
                            maxLength: 20
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - message: must be a quantity of at least 256Mi to hold
                                transaction logs and snapshots, for example 10Gi
                              reason: FieldValueForbidden
                              rule: type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0
                          storageClassName:
                            description: See spec.storage.data.storageClassName. Changing
                              this field affects only new PVCs; replace a member to
                              give it a new PVC.
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                          volumeAttributesClassName:
                            description: See spec.storage.data.volumeAttributesClassName.
                              Changing this field updates the PVCs without a restart.
                            maxLength: 253
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: 'maxSize: must be a quantity that is not less than
                            size, for example 100Gi'
                          rule: '!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0'
                      log:
                        description: See spec.storage.log. Adding or removing this
                          object is not allowed after creation.
                        properties:
                          annotations:
                            additionalProperties:
                              type: string
                            description: See spec.storage.log.annotations. Changing
                              this field updates the PVCs without a restart.
                            maxProperties: 50
                            type: object
                          labels:
                            additionalProperties:
                              type: string
                            description: See spec.storage.log.labels. Changing this
                              field updates the PVCs without a restart.
                            maxProperties: 50
                            type: object
                          maxSize:
                            description: See spec.storage.log.maxSize. Changing this
                              field does not restart members.
                            maxLength: 20
                            type: string
                          size:
                            description: See spec.storage.log.size. Changing this
                              field expands the volumes one at a time, while members
                              run.
                            maxLength: 20
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - message: must be a quantity of at least 256Mi to hold
                                transaction logs and snapshots, for example 10Gi
                              reason: FieldValueForbidden
                              rule: type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0
                          storageClassName:
                            description: See spec.storage.log.storageClassName. Changing
                              this field affects only new PVCs; replace a member to
                              give it a new PVC.
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                          volumeAttributesClassName:
                            description: See spec.storage.log.volumeAttributesClassName.
                              Changing this field updates the PVCs without a restart.
                            maxLength: 253
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: 'maxSize: must be a quantity that is not less than
                            size, for example 100Gi'
                          rule: '!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0'
                      retention:
                        description: See spec.storage.retention.
                        properties:
                          whenDeleted:
                            description: See spec.storage.retention.whenDeleted. Changing
                              this field takes effect without a restart.
                            enum:
                            - Delete
                            - Retain
                            type: string
                          whenScaled:
                            description: See spec.storage.retention.whenScaled. Changing
                              this field does not restart members.
                            enum:
                            - Delete
                            - Retain
                            type: string
                        type: object
                      type:
                        default: Persistent
                        description: See spec.storage.type. Changing this field is
                          not allowed after creation.
                        enum:
                        - Ephemeral
                        - Persistent
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'storage.data: is required; set data: {size: 10Gi},
                        or for tests type: Ephemeral with acknowledgeDataLoss: true'
                      rule: self.type=='Ephemeral'||has(self.data)
                    - message: 'storage.acknowledgeDataLoss: Ephemeral storage loses
                        acknowledged writes when pods are deleted; set it to true,
                        or use type: Persistent'
                      rule: self.type!='Ephemeral'||(has(self.acknowledgeDataLoss)&&self.acknowledgeDataLoss)
                    - message: 'storage: data and log are not allowed with type Ephemeral;
                        remove them, or use type: Persistent'
                      rule: self.type!='Ephemeral'||(!has(self.data)&&!has(self.log))
                    - message: 'storage.type: cannot change, because members would
                        start without their data; revert it, or migrate to a new ensemble'
                      rule: self.type==oldSelf.type
                    - message: 'storage.log: cannot be added or removed after creation;
                        revert the change, or migrate to a new ensemble'
                      rule: has(self.log)==has(oldSelf.log)
                type: object
              paused:
                description: 'If true, the operator makes no changes or repairs, but
                  still updates the status. The members keep running. Default: false.
                  Changing this field does not restart members.'
                type: boolean
              pod:
                description: Settings of the members' pods, such as resources and
                  scheduling. Changing its fields causes a rolling restart.
                properties:
                  affinity:
                    description: Node affinity and pod affinity or anti-affinity of
                      the members. If unset, members prefer different nodes. Changing
                      this field causes a rolling restart.
                    properties:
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
                      podAffinity:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      podAntiAffinity:
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                podAffinityTerm:
                                  properties:
                                    labelSelector:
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
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                    namespaceSelector:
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
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                    topologyKey:
                                      type: string
                                  type: object
                                weight:
                                  type: integer
                              type: object
                            type: array
                          requiredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                labelSelector:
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
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                matchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                mismatchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                namespaceSelector:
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
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                namespaces:
                                  items:
                                    type: string
                                  type: array
                                topologyKey:
                                  type: string
                              type: object
                            type: array
                        type: object
                    type: object
                  annotations:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 4096
                      type: string
                    description: 'Additional annotations of the pods. Default: none.
                      Changing this field causes a rolling restart.'
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*.
                        To restart the members, set zookeeper.quorate.dev/restart-at
                        in metadata.annotations'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  imagePullSecrets:
                    description: 'Secrets for pulling the image from a private registry.
                      Default: none. Changing this field causes a rolling restart.'
                    items:
                      properties:
                        name:
                          type: string
                      type: object
                    maxItems: 20
                    type: array
                  labels:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 63
                      type: string
                    description: 'Additional labels of the pods. Keys that the operator
                      or the StatefulSet controller sets are rejected. Default: none.
                      Changing this field causes a rolling restart.'
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: invalid label value; use at most 63 letters, digits
                        and - _ . and start and end with a letter or digit
                      rule: self.all(k,self[k].matches(r'^([^\W_]([-\w.]{0,61}[^\W_])?)?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  nodeSelector:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 63
                      type: string
                    description: Labels that a node must have to run a member. If
                      unset, members can run on any node. Changing this field causes
                      a rolling restart.
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: invalid label value; use at most 63 letters, digits
                        and - _ . and start and end with a letter or digit
                      rule: self.all(k,self[k].matches(r'^([^\W_]([-\w.]{0,61}[^\W_])?)?$'))
                  priorityClassName:
                    description: PriorityClass of the pods. If unset, the default
                      PriorityClass applies. Changing this field causes a rolling
                      restart.
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                  resources:
                    description: 'CPU and memory requests and limits of the ZooKeeper
                      container. The default heap size depends on the memory limit.
                      Default: CPU request 200m; memory request and limit 1Gi, or
                      as much as jvm.heap requires. Changing this field causes a rolling
                      restart.'
                    properties:
                      claims:
                        items:
                          properties:
                            name:
                              type: string
                            request:
                              type: string
                          type: object
                        type: array
                      limits:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      requests:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    type: object
                  securityContext:
                    description: 'Security context of the pods. A value replaces the
                      whole default. On OpenShift, the default omits user and group,
                      so that OpenShift assigns them. Default: user, group and fsGroup
                      1000, runAsNonRoot, seccomp profile RuntimeDefault. Changing
                      this field causes a rolling restart.'
                    properties:
                      appArmorProfile:
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        type: object
                      fsGroup:
                        type: integer
                      fsGroupChangePolicy:
                        type: string
                      runAsGroup:
                        type: integer
                      runAsNonRoot:
                        type: boolean
                      runAsUser:
                        type: integer
                      seLinuxChangePolicy:
                        type: string
                      seLinuxOptions:
                        properties:
                          level:
                            type: string
                          role:
                            type: string
                          type:
                            type: string
                          user:
                            type: string
                        type: object
                      seccompProfile:
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        type: object
                      supplementalGroups:
                        items:
                          type: integer
                        type: array
                      supplementalGroupsPolicy:
                        type: string
                      sysctls:
                        items:
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          type: object
                        type: array
                      windowsOptions:
                        properties:
                          gmsaCredentialSpec:
                            type: string
                          gmsaCredentialSpecName:
                            type: string
                          hostProcess:
                            type: boolean
                          runAsUserName:
                            type: string
                        type: object
                    type: object
                  serviceAccountName:
                    description: ServiceAccount of the pods. Its token is not mounted.
                      If unset, the operator creates a ServiceAccount without permissions.
                      Changing this field causes a rolling restart.
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                  template:
                    description: 'A partial pod template that is merged into the generated
                      one, as kubectl patch does. Use it for sidecars, init containers,
                      volumes and environment variables. Fields that the operator
                      manages are rejected. Default: none. Changing this field causes
                      a rolling restart.'
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  terminationGracePeriodSeconds:
                    description: 'Seconds that a member has to shut down, 10 to 3600.
                      Default: 60. Changing this field causes a rolling restart.'
                    maximum: 3600
                    minimum: 10
                    type: integer
                  tolerations:
                    description: 'Tolerations that let members run on tainted nodes.
                      Default: none. Changing this field causes a rolling restart.'
                    items:
                      properties:
                        effect:
                          maxLength: 63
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
                    x-kubernetes-validations:
                    - message: 'pod.tolerations: effect must be NoSchedule, PreferNoSchedule
                        or NoExecute; omit effect to match all'
                      rule: self.all(t,!has(t.effect)||t.effect in['','NoSchedule','PreferNoSchedule','NoExecute'])
                  topologySpreadConstraints:
                    description: How members are spread across zones and nodes. A
                      constraint without labelSelector selects the members. If unset,
                      members are spread across zones where possible. Changing this
                      field causes a rolling restart.
                    items:
                      properties:
                        labelSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        matchLabelKeys:
                          items:
                            type: string
                          type: array
                        maxSkew:
                          type: integer
                        minDomains:
                          type: integer
                        nodeAffinityPolicy:
                          type: string
                        nodeTaintsPolicy:
                          type: string
                        topologyKey:
                          type: string
                        whenUnsatisfiable:
                          type: string
                      type: object
                    maxItems: 20
                    type: array
                type: object
              replicas:
                default: 3
                description: 'Number of voters (voting members): 1, 3, 5, 7 or 9.
                  Three voters tolerate one failure, five tolerate two. Default: 3.
                  Changing this field adds or removes members, one at a time.'
                maximum: 9
                minimum: 1
                type: integer
                x-kubernetes-validations:
                - message: 2 voters tolerate no more failures than 1; use 1 or 3
                  rule: self!=2
                - message: 4 voters tolerate no more failures than 3; use 3 or 5
                  rule: self!=4
                - message: 6 voters tolerate no more failures than 5; use 5 or 7
                  rule: self!=6
                - message: 8 voters tolerate no more failures than 7; use 7 or 9
                  rule: self!=8
              restoreFrom:
                description: The backup from which a new ensemble loads its data.
                  For an existing ensemble, it has no effect until you set the annotation
                  zookeeper.quorate.dev/restore. Changing its fields does not restart
                  members.
                properties:
                  backup:
                    description: 'Name of the backup to restore. Without until, no
                      later transactions are replayed. Default: the newest data in
                      the storage.'
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  storage:
                    description: Location of the backup. Copy spec.storage from the
                      ZookeeperBackup or ZookeeperBackupSchedule.
                    properties:
                      azure:
                        description: See ZookeeperBackup spec.storage.azure.
                        properties:
                          account:
                            description: Name of the storage account.
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'azure.account: use only the name of the storage
                                account, which has 3 to 24 lowercase letters and digits'
                              rule: self.matches(r'^\s*[a-z0-9]{3,24}\s*$')
                          container:
                            description: See ZookeeperBackup spec.storage.azure.container.
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'azure.container: use only lowercase letters,
                                digits and single hyphens; put any directory in storage.path'
                              rule: self.matches(r'^\s*[a-z0-9]+(-[a-z0-9]+)*\s*$')
                          endpoint:
                            description: See ZookeeperBackup spec.storage.azure.endpoint.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'azure.endpoint: must be a URL without the
                                container and without a SAS token, for example https://example.blob.core.usgovcloudapi.net'
                              rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                          proxy:
                            description: See ZookeeperBackup spec.storage.azure.proxy.
                            properties:
                              secretName:
                                description: See ZookeeperBackup spec.storage.azure.proxy.secretName.
                                maxLength: 253
                                minLength: 1
                                type: string
                              url:
                                description: See ZookeeperBackup spec.storage.azure.proxy.url.
                                maxLength: 300
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'proxy.url: must be a URL with a port,
                                    such as http://proxy.example.com:3128; put a login
                                    into the Secret in proxy.secretName'
                                  rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                            required:
                            - url
                            type: object
                          secretName:
                            description: See ZookeeperBackup spec.storage.azure.secretName.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                        required:
                        - account
                        - container
                        type: object
                      claimName:
                        description: See ZookeeperBackup spec.storage.claimName.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                      gcs:
                        description: See ZookeeperBackup spec.storage.gcs.
                        properties:
                          bucket:
                            description: See ZookeeperBackup spec.storage.gcs.bucket.
                            maxLength: 222
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'gcs.bucket: use only lowercase letters, digits
                                and . - _; omit gs:// and put any directory in storage.path'
                              rule: self.matches(r'^\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\s*$')
                          endpoint:
                            description: See ZookeeperBackup spec.storage.gcs.endpoint.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'gcs.endpoint: must be a URL without the bucket,
                                for example https://storage.europe-west3.rep.googleapis.com'
                              rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                          proxy:
                            description: See ZookeeperBackup spec.storage.gcs.proxy.
                            properties:
                              secretName:
                                description: See ZookeeperBackup spec.storage.gcs.proxy.secretName.
                                maxLength: 253
                                minLength: 1
                                type: string
                              url:
                                description: See ZookeeperBackup spec.storage.gcs.proxy.url.
                                maxLength: 300
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'proxy.url: must be a URL with a port,
                                    such as http://proxy.example.com:3128; put a login
                                    into the Secret in proxy.secretName'
                                  rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                            required:
                            - url
                            type: object
                          secretName:
                            description: See ZookeeperBackup spec.storage.gcs.secretName.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                        required:
                        - bucket
                        type: object
                      keySecretName:
                        description: See ZookeeperBackup spec.storage.keySecretName.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                      path:
                        description: See ZookeeperBackup spec.storage.path.
                        maxLength: 200
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'storage.path: invalid path; use letters, digits
                            and . _ = @ + - between slashes, for example backups/zk'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\s*$')&&!self.contains('..')
                      pod:
                        description: See ZookeeperBackup spec.storage.pod.
                        properties:
                          annotations:
                            additionalProperties:
                              type: string
                            description: See ZookeeperBackup spec.storage.pod.annotations.
                            maxProperties: 50
                            type: object
                          labels:
                            additionalProperties:
                              type: string
                            description: See ZookeeperBackup spec.storage.pod.labels.
                            maxProperties: 50
                            type: object
                          nodeAffinity:
                            description: See ZookeeperBackup spec.storage.pod.nodeAffinity.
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
                            description: See ZookeeperBackup spec.storage.pod.nodeSelector.
                            maxProperties: 50
                            type: object
                          serviceAccountName:
                            description: See ZookeeperBackup spec.storage.pod.serviceAccountName.
                            maxLength: 253
                            minLength: 1
                            type: string
                          tolerations:
                            description: See ZookeeperBackup spec.storage.pod.tolerations.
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
                        description: See ZookeeperBackup spec.storage.s3.
                        properties:
                          bucket:
                            description: See ZookeeperBackup spec.storage.s3.bucket.
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 's3.bucket: use only letters, digits and .
                                - _; omit s3:// and put any directory in storage.path'
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[^\W_][\w.-]*[^\W_]\s*$')
                          endpoint:
                            description: See ZookeeperBackup spec.storage.s3.endpoint.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 's3.endpoint: must be a URL without the bucket,
                                for example https://minio.example.com:9000'
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                          forcePathStyle:
                            description: See ZookeeperBackup spec.storage.s3.forcePathStyle.
                            type: boolean
                          kmsKeyId:
                            description: See ZookeeperBackup spec.storage.s3.kmsKeyId.
                            maxLength: 2048
                            minLength: 1
                            type: string
                          proxy:
                            description: See ZookeeperBackup spec.storage.s3.proxy.
                            properties:
                              secretName:
                                description: See ZookeeperBackup spec.storage.s3.proxy.secretName.
                                maxLength: 253
                                minLength: 1
                                type: string
                              url:
                                description: See ZookeeperBackup spec.storage.s3.proxy.url.
                                maxLength: 300
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'proxy.url: must be a URL with a port,
                                    such as http://proxy.example.com:3128; put a login
                                    into the Secret in proxy.secretName'
                                  rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                            required:
                            - url
                            type: object
                          region:
                            description: See ZookeeperBackup spec.storage.s3.region.
                            maxLength: 63
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 's3.region: invalid region; use a name such
                                as eu-west-1'
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[A-Za-z0-9-]+\s*$')
                          secretName:
                            description: See ZookeeperBackup spec.storage.s3.secretName.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                        required:
                        - bucket
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'storage: requires exactly one of s3, azure, gcs and
                        claimName; set one of them'
                      rule: '[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)'
                  until:
                    description: 'Target time for point-in-time recovery (PITR), with
                      a time zone, for example 2026-12-20T09:14:00Z, or Latest for
                      the end of the archived log. Requires a ZookeeperBackupSchedule
                      with continuous: true. If unset, a named backup is restored
                      exactly; otherwise any archived log is replayed to its end.'
                    maxLength: 40
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'restoreFrom.until: must be a time with a time zone,
                        for example 2026-12-20T09:14:00Z or 2026-12-20T10:14:00+01:00'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*((?i:latest)|\d{4}-\d\d-\d\d[Tt
                        ]\d\d:\d\d(:\d\d([.]\d+)?)?([Zz]|[+-]\d\d(:?\d\d)*))\s*$')
                type: object
              rollout:
                description: 'Controls when changes are rolled out: pause, canary,
                  maintenance windows and manual approval. Changing its fields does
                  not restart members.'
                properties:
                  approval:
                    description: 'Automatic: changes start without approval. Manual:
                      a change waits until you approve the plan in status.plan. Automatic
                      repairs never wait. Default: Automatic.'
                    enum:
                    - Automatic
                    - Manual
                    type: string
                  canarySoakSeconds:
                    description: 'Seconds that the first updated member (the canary)
                      must stay healthy before the rollout continues, 0 to 86400.
                      Default: 0.'
                    maximum: 86400
                    minimum: 0
                    type: integer
                  paused:
                    description: 'If true, the operator restarts no more members to
                      apply a change. Automatic repairs continue. Default: false.'
                    type: boolean
                  progressDeadlineSeconds:
                    description: 'Seconds without progress after which the rollout
                      is reported as stalled, 60 to 86400. Default: 900.'
                    maximum: 86400
                    minimum: 60
                    type: integer
                  spreadVoters:
                    description: 'If true, the operator restarts a follower when voters
                      that were spread over nodes share one, for example after node
                      drains. Default: true.'
                    type: boolean
                  windows:
                    description: Maintenance windows in which the operator may restart,
                      add, remove or replace members or expand volumes to apply a
                      change. A step that has started is completed. Automatic repairs
                      never wait. If unset, changes start at any time.
                    items:
                      properties:
                        duration:
                          description: Length of the window in hours and minutes,
                            from 1m to 168h, for example 4h or 1h30m.
                          maxLength: 10
                          type: string
                          x-kubernetes-validations:
                          - message: 'rollout.windows.duration: invalid duration;
                              use a value such as 4h or 1h30m'
                            rule: self.matches(r'^([0-9]+h)?([0-9]+m)?$')&&self!=''
                        schedule:
                          description: Start of the window as a cron expression (minute,
                            hour, day of month, month, day of week), for example "0
                            2 * * 6" for Saturdays at 02:00.
                          maxLength: 100
                          type: string
                          x-kubernetes-validations:
                          - message: 'rollout.windows.schedule: must be a cron expression
                              with five fields, for example "0 2 * * 6" (Saturdays
                              at 02:00)'
                            rule: self.matches(r'^\s*(@[A-Za-z]+|\S+(\s+\S+){4})\s*$')
                        timeZone:
                          description: 'IANA time zone of the schedule, for example
                            Europe/Berlin. Default: UTC.'
                          maxLength: 64
                          type: string
                          x-kubernetes-validations:
                          - message: 'rollout.windows.timeZone: abbreviations are
                              ambiguous; use an IANA time zone name such as America/New_York'
                            rule: '!self.matches(''^[A-Z]{3,4}$'')||self in[''CET'',''EET'',''GMT'',''MET'',''PRC'',''ROK'',''UCT'',''UTC'',''WET'']'
                      required:
                      - duration
                      - schedule
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-validations:
                    - message: 'rollout.windows: duration must be from 1m to 168h,
                        for example 4h or 1h30m'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.all(w,!w.duration.matches('^([0-9]+h)?([0-9]+m)?$')||w.duration==''||duration(w.duration)>=duration('1m')&&duration(w.duration)<=duration('168h'))
                type: object
              sasl:
                description: Enables SASL authentication of clients, with DIGEST-MD5
                  or Kerberos. Adding or removing this object causes a rolling restart.
                  The operator's Secrets stay when you remove it. If unset, clients
                  cannot log in with SASL.
                properties:
                  clients:
                    description: 'Whether clients must log in. Accepted: clients may
                      log in or stay anonymous. Required: members close sessions that
                      have neither a SASL login nor a client certificate. Changing
                      this field causes a rolling restart.'
                    enum:
                    - Accepted
                    - Required
                    type: string
                  kerberos:
                    description: Uses Kerberos (GSSAPI). If unset, clients log in
                      with a password (DIGEST-MD5). To change the mechanism, remove
                      spec.sasl first.
                    properties:
                      names:
                        description: 'How ACLs name the principal hbase/host@EXAMPLE.COM.
                          Short: hbase. WithoutRealm: hbase/host. Full: the whole
                          principal. To change it, remove spec.sasl first. Default:
                          Short. Changing this field causes a rolling restart.'
                        enum:
                        - Full
                        - Short
                        - WithoutRealm
                        type: string
                      principal:
                        description: Service principal that all members share, for
                          example zookeeper/zk-client.default.svc.cluster.local@EXAMPLE.COM.
                          Changing this field causes a rolling restart.
                        maxLength: 512
                        type: string
                      rules:
                        description: 'The auth_to_local rules for the first part of
                          a principal, for example the one in docs/how-to/sasl.md.
                          DEFAULT is always the last rule. Default: none. Changing
                          this field causes a rolling restart.'
                        items:
                          type: string
                        maxItems: 50
                        type: array
                      secretName:
                        description: Name of a Secret with the key keytab. The operator
                          checks the keytab and passes a new one to the members. Of
                          the optional key krb5.conf, members use only clockskew and
                          allow_weak_crypto, from their next start on. Changing this
                          field does not restart members.
                        maxLength: 253
                        type: string
                    required:
                    - principal
                    - secretName
                    type: object
                required:
                - clients
                type: object
              stopped:
                description: 'If true, the operator stops all members and keeps their
                  PVCs. Set it to false to start them again with their data. Default:
                  false. Changing this field stops or starts all members.'
                type: boolean
              storage:
                description: Volumes on which the members store their data. Required.
                properties:
                  acknowledgeDataLoss:
                    description: 'Must be true if type is Ephemeral. It confirms that
                      acknowledged writes can be lost when pods are deleted. Default:
                      false. Changing this field does not restart members.'
                    type: boolean
                  data:
                    description: Each member's volume for snapshots, and for transaction
                      logs if there is no log volume. Required if type is Persistent.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: 'Annotations of the PVCs. Default: none. Changing
                          this field updates the PVCs without a restart.'
                        maxProperties: 50
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: 'Additional labels of the PVCs. Default: none.
                          Changing this field updates the PVCs without a restart.'
                        maxProperties: 50
                        type: object
                      maxSize:
                        description: Upper limit for automatic volume expansion, for
                          example 100Gi. When a volume is 70% full, or is expected
                          to be within five minutes, the operator doubles its PVC,
                          up to this limit. The size field is not updated. Requires
                          a StorageClass with allowVolumeExpansion. If unset, automatic
                          expansion is disabled. Changing this field does not restart
                          members.
                        maxLength: 20
                        type: string
                      size:
                        description: Size of each member's PVC, for example 10Gi;
                          at least 256Mi. You can increase it if the StorageClass
                          has allowVolumeExpansion, but not decrease it. Members restart
                          only if the volume with the transaction logs crosses 4Gi.
                          Changing this field expands the volumes one at a time, while
                          members run.
                        maxLength: 20
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: must be a quantity of at least 256Mi to hold transaction
                            logs and snapshots, for example 10Gi
                          reason: FieldValueForbidden
                          rule: type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0
                      storageClassName:
                        description: StorageClass of new PVCs. Use "" for pre-provisioned
                          volumes without a class. If unset, the default StorageClass
                          applies. Changing this field affects only new PVCs; replace
                          a member to give it a new PVC.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                      volumeAttributesClassName:
                        description: VolumeAttributesClass of the PVCs, which sets
                          their IOPS or throughput. Requires Kubernetes 1.34 and support
                          by the CSI driver. If unset, existing PVCs keep their class.
                          Changing this field updates the PVCs without a restart.
                        maxLength: 253
                        type: string
                    required:
                    - size
                    type: object
                    x-kubernetes-validations:
                    - message: 'maxSize: must be a quantity that is not less than
                        size, for example 100Gi'
                      rule: '!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0'
                  log:
                    description: A separate volume per member for transaction logs
                      (dataLogDir), for heavy write loads. If unset, they are on the
                      data volume. Adding or removing this object is not allowed after
                      creation.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: See spec.storage.data.annotations. Changing this
                          field updates the PVCs without a restart.
                        maxProperties: 50
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: See spec.storage.data.labels. Changing this field
                          updates the PVCs without a restart.
                        maxProperties: 50
                        type: object
                      maxSize:
                        description: See spec.storage.data.maxSize. Changing this
                          field does not restart members.
                        maxLength: 20
                        type: string
                      size:
                        description: See spec.storage.data.size. Changing this field
                          expands the volumes one at a time, while members run.
                        maxLength: 20
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: must be a quantity of at least 256Mi to hold transaction
                            logs and snapshots, for example 10Gi
                          reason: FieldValueForbidden
                          rule: type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0
                      storageClassName:
                        description: See spec.storage.data.storageClassName. Changing
                          this field affects only new PVCs; replace a member to give
                          it a new PVC.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                      volumeAttributesClassName:
                        description: See spec.storage.data.volumeAttributesClassName.
                          Changing this field updates the PVCs without a restart.
                        maxLength: 253
                        type: string
                    required:
                    - size
                    type: object
                    x-kubernetes-validations:
                    - message: 'maxSize: must be a quantity that is not less than
                        size, for example 100Gi'
                      rule: '!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0'
                  retention:
                    description: Whether PVCs are kept or deleted after a scale-down
                      or deletion.
                    properties:
                      whenDeleted:
                        description: 'What happens to the PVCs when you delete the
                          ZookeeperCluster: Retain keeps them, Delete deletes them
                          with their data. Deleting only a StatefulSet keeps them.
                          A change to Retain also applies while the spec is paused
                          or rejected; a change to Delete waits. Default: Retain.
                          Changing this field takes effect without a restart.'
                        enum:
                        - Delete
                        - Retain
                        type: string
                      whenScaled:
                        description: 'What happens to the PVCs of members that a scale-down
                          removes: Retain keeps them, Delete deletes them. Scaling
                          the StatefulSet directly never deletes a PVC. Default: Retain.
                          Changing this field does not restart members.'
                        enum:
                        - Delete
                        - Retain
                        type: string
                    type: object
                  type:
                    default: Persistent
                    description: 'Persistent: each member stores its data on a PVC.
                      Ephemeral: a member loses its data when its pod is deleted;
                      only for tests, and requires acknowledgeDataLoss. Default: Persistent.
                      Changing this field is not allowed after creation.'
                    enum:
                    - Ephemeral
                    - Persistent
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'storage.data: is required; set data: {size: 10Gi}, or
                    for tests type: Ephemeral with acknowledgeDataLoss: true'
                  rule: self.type=='Ephemeral'||has(self.data)
                - message: 'storage.acknowledgeDataLoss: Ephemeral storage loses acknowledged
                    writes when pods are deleted; set it to true, or use type: Persistent'
                  rule: self.type!='Ephemeral'||(has(self.acknowledgeDataLoss)&&self.acknowledgeDataLoss)
                - message: 'storage: data and log are not allowed with type Ephemeral;
                    remove them, or use type: Persistent'
                  rule: self.type!='Ephemeral'||(!has(self.data)&&!has(self.log))
                - message: 'storage.type: cannot change, because members would start
                    without their data; revert it, or migrate to a new ensemble'
                  rule: self.type==oldSelf.type
                - message: 'storage.log: cannot be added or removed after creation;
                    revert the change, or migrate to a new ensemble'
                  rule: has(self.log)==has(oldSelf.log)
              tls:
                description: Enables TLS for clients, by default with certificates
                  that the operator issues. Adding or removing this object causes
                  one or two rolling restarts. The operator's Secrets stay when you
                  remove this object or its fields. If unset, clients use plaintext,
                  including for passwords.
                properties:
                  certificate:
                    description: Presents a certificate from cert-manager or from
                      your own Secret to clients. If unset, the operator issues the
                      certificate. Adding or removing this object causes a rolling
                      restart. Changing its fields takes effect without a restart.
                    properties:
                      issuerRef:
                        description: The cert-manager issuer that issues and renews
                          the certificate. Set either issuerRef or secretName. The
                          Certificate stays when you remove this object.
                        properties:
                          group:
                            description: 'API group of the issuer. Set it for external
                              issuers. Default: cert-manager.io.'
                            type: string
                          kind:
                            description: 'Kind of the issuer, usually Issuer or ClusterIssuer.
                              Default: Issuer.'
                            type: string
                          name:
                            description: Name of the cert-manager issuer.
                            type: string
                        required:
                        - name
                        type: object
                      request:
                        description: Adjusts the certificate request for cert-manager
                          issuers that reject the default request.
                        properties:
                          commonName:
                            description: 'Common name (CN) of the certificate, for
                              issuers that require one, such as SelfSigned and default
                              Vault roles. Default: none.'
                            maxLength: 64
                            type: string
                          keyAlgorithm:
                            description: 'Algorithm of the private key: ECDSA or RSA.
                              Default: ECDSA.'
                            enum:
                            - ECDSA
                            - RSA
                            type: string
                          shortNames:
                            description: 'If false, the certificate has only fully
                              qualified names, such as zk-client.ns.svc.cluster.local,
                              for issuers that reject short names. Clients must then
                              use the addresses in <name>-connection. Default: true.'
                            type: boolean
                        type: object
                      secretName:
                        description: 'Name of a Secret in the same namespace with
                          your own certificate (tls.crt, tls.key, ca.crt). Members
                          load a renewed certificate within minutes, without a restart.
                          Default: none.'
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                    type: object
                    x-kubernetes-validations:
                    - message: 'tls.certificate: issuerRef and secretName are both
                        set; remove one of them'
                      optionalOldSelf: true
                      rule: '!(has(self.secretName)&&has(self.issuerRef))||oldSelf.hasValue()&&has(oldSelf.value().secretName)&&has(oldSelf.value().issuerRef)'
                  clients:
                    description: 'Whether clients must use TLS. Required: clients
                      need TLS and a client certificate (mTLS); plaintext sessions
                      are rejected. Accepted: clients may use plaintext or TLS, with
                      or without a certificate. Changing this field causes a rolling
                      restart.'
                    enum:
                    - Accepted
                    - Required
                    type: string
                  metrics:
                    description: 'TLS for the members'' metrics on port 7000: Plaintext,
                      Accepted (plaintext or TLS) or Required (TLS only). Accepted
                      and Required need ZooKeeper 3.10. Default: Plaintext. Changing
                      this field causes a rolling restart.'
                    enum:
                    - Accepted
                    - Plaintext
                    - Required
                    type: string
                  names:
                    description: 'Additional DNS names and IP addresses (SANs) for
                      the certificate, for example zk.example.com. The names inside
                      the Kubernetes cluster are always included. Default: none. Changing
                      this field takes effect without a restart.'
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: 'tls.names: must be host names or IP addresses without
                        a port, for example zk.example.com or 203.0.113.7'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.all(n,n.matches(r'^\s*((\*\.)?([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?\.)*[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?|[0-9]{1,3}(\.[0-9]{1,3}){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*)\s*$'))
                  trustedCAs:
                    description: 'Additional CAs whose client certificates members
                      accept. Such a CA can issue a certificate for any identity.
                      Default: none. Changing this field causes a rolling restart.'
                    items:
                      properties:
                        secretName:
                          description: Name of a Secret whose key ca.crt has the CA
                            certificates as PEM.
                          maxLength: 200
                          type: string
                      required:
                      - secretName
                      type: object
                    maxItems: 10
                    type: array
                required:
                - clients
                type: object
              version:
                anyOf:
                - enum:
                  - a full version with three parts, such as 3.9.7
                - maximum: -1000000000000
                  not:
                    enum:
                    - true
                    - false
                description: 'ZooKeeper version, which selects the default image and
                  the configuration. Supported are 3.8.x, 3.9.x and 3.10.x, except
                  releases with known data loss. The default applies only to a new
                  ensemble; if you remove the field, a version that any member has
                  run stays. Default: 3.9.7. Changing this field causes a rolling
                  restart.'
                maxLength: 16
                type: string
                x-kubernetes-validations:
                - message: 'version: not a valid ZooKeeper version; use a full version
                    such as 3.9.7'
                  rule: self.matches('^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$')
                - message: 'version: 3.9.3 can lose acknowledged writes (ZOOKEEPER-4925);
                    use 3.9.7'
                  rule: self!='3.9.3'
                - message: 'version: this operator supports only ZooKeeper 3.8, 3.9
                    and 3.10; use 3.9.7, or an operator release that supports this
                    version'
                  rule: '!self.matches(''^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$'')||self.startsWith(''3.8.'')||self.startsWith(''3.9.'')||self.startsWith(''3.10.'')'
                - message: 'version: patch releases before 3.8.5 and 3.9.2 can lose
                    transactions; use 3.9.7'
                  rule: '!(self in[''3.8.0'',''3.8.1'',''3.8.2'',''3.8.3'',''3.8.4'',''3.9.0'',''3.9.1''])'
            type: object
            x-kubernetes-validations:
            - message: 'storage: is required; set storage: {data: {size: 10Gi}}, or
                for tests type: Ephemeral with acknowledgeDataLoss: true'
              rule: has(self.storage)
            - message: 'stopped: not allowed with Ephemeral storage, because all data
                would be lost; remove stopped, or delete the ZookeeperCluster'
              rule: '!has(self.stopped)||!self.stopped||!has(self.storage)||self.storage.type!=''Ephemeral'''
            - message: 'memberTls: cannot be false while tls is set, because clients''
                data would travel in plaintext between members; remove one of the
                two'
              rule: '!has(self.memberTls)||self.memberTls||!has(self.tls)'
          status:
            default:
              observedGeneration: -1
            description: Observed state of the ensemble. Only the operator writes
              it.
            properties:
              advisories:
                description: Known vulnerabilities (CVEs) and bugs of the running
                  ZooKeeper version that affect this ensemble.
                items:
                  properties:
                    about:
                      description: Impact of the vulnerability or bug.
                      type: string
                    fixedIn:
                      description: ZooKeeper version that fixes it.
                      type: string
                    id:
                      description: CVE ID or ZooKeeper issue number.
                      type: string
                  type: object
                type: array
              blocked:
                description: Why the operator is waiting before its next step. Empty
                  if it is not waiting.
                items:
                  properties:
                    member:
                      description: Pod name of the affected member, if any.
                      type: string
                    message:
                      description: Human-readable explanation of the wait.
                      type: string
                    reason:
                      description: Machine-readable reason for the wait.
                      type: string
                    since:
                      description: Start of the wait (RFC 3339).
                      type: string
                    sourceServer:
                      description: The source server for which a migration waits,
                        if any.
                      properties:
                        action:
                          description: 'What the server must do: Stop, Start or Sync.'
                          type: string
                        host:
                          description: Host name of the server.
                          type: string
                        last:
                          description: Whether a rollback is impossible after this
                            step.
                          type: boolean
                      type: object
                    subject:
                      description: The invalid field, the rejected backup or the ignored
                        request, if any.
                      type: string
                  type: object
                type: array
              conditions:
                description: The conditions Ready, Reconciling, Stalled, QuorumAvailable,
                  Degraded, MembershipInSync, UpToDate, Paused, DiagnosisClear, SpecWarnings,
                  Encrypted and Restored. See docs/reference/status.md.
                items:
                  properties:
                    lastTransitionTime:
                      description: Time when the status last changed (RFC 3339).
                      format: date-time
                      type: string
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
                      description: True, False or Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: Type of the condition, for example Ready.
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              configurationHistory:
                description: The last 10 changes of the configuration or pod template,
                  newest first.
                items:
                  properties:
                    changed:
                      description: Names of the changed zoo.cfg keys, other files
                        and pod fields, without values. Absent if the previous revision
                        is unknown.
                      items:
                        type: string
                      type: array
                    more:
                      description: Number of changed items that are not listed.
                      type: integer
                    revision:
                      description: Revision after the change.
                      type: string
                    time:
                      description: Time when the change was applied (RFC 3339).
                      type: string
                  type: object
                type: array
              deletesPvcsOf:
                description: 'The roles, voter and observer, for which whenDeleted:
                  Delete is in effect. Absent if deleting this resource keeps all
                  PVCs.'
                items:
                  type: string
                type: array
              endpoint:
                description: Address for clients, as host:port.
                type: string
              estimates:
                description: Expected write pause and duration of changes, with the
                  current data.
                properties:
                  memberJoinSeconds:
                    description: Time to add one member, which copies all data, in
                      seconds.
                    type: integer
                  memberRestartSeconds:
                    description: Time to restart one member, in seconds.
                    type: integer
                  rollingRestartSeconds:
                    description: Time for a rolling restart of all members while clients
                      are connected, in seconds.
                    type: integer
                  source:
                    description: 'Source of these times: Measured (a member timed
                      a snapshot) or DataSize (derived from the amount of data).'
                    type: string
                  writePauseMillis:
                    description: How long writes pause when the leader restarts, in
                      milliseconds.
                    type: integer
                type: object
              formed:
                description: Records when the ensemble first had a quorum. Set only
                  once.
                properties:
                  configVersion:
                    description: Version of the first committed dynamic configuration,
                      in hexadecimal.
                    type: string
                  time:
                    description: Time when the operator first saw a quorum (RFC 3339).
                    type: string
                type: object
              leaderHistory:
                description: The last 10 leader changes, newest first.
                items:
                  properties:
                    cause:
                      description: Why the previous leader lost its role.
                      type: string
                    epoch:
                      description: ZooKeeper epoch of the new leader.
                      type: integer
                    from:
                      description: Pod name of the previous leader.
                      type: string
                    time:
                      description: Time when the operator saw the change (RFC 3339).
                      type: string
                    to:
                      description: Pod name of the new leader, if any.
                      type: string
                  type: object
                type: array
              members:
                description: State of each member, ordered by server ID.
                items:
                  properties:
                    id:
                      description: ZooKeeper server ID (myid).
                      type: integer
                    lookup:
                      description: Set to DNS if the member depends on cluster DNS
                        to find the other members. After its next restart, it finds
                        them through their Services.
                      type: string
                    message:
                      description: Description of the member's problem, if any.
                      type: string
                    name:
                      description: Pod name of the member, for example zk-0.
                      type: string
                    ready:
                      description: Whether the member serves clients.
                      type: boolean
                    revision:
                      description: Revision of the configuration and pod template
                        that the member runs.
                      type: string
                    role:
                      description: 'Role that the member reports: Leader, Follower
                        or Observer.'
                      type: string
                    state:
                      description: State of the member, for example Synced, Syncing,
                        Electing or CrashLoop. See docs/reference/status.md.
                      type: string
                    version:
                      description: ZooKeeper version that the member runs.
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              operator:
                description: The operator installation that manages this resource,
                  and any other that watches it.
                properties:
                  askedBy:
                    description: A second installation that is checking whether the
                      managing one still runs.
                    type: string
                  name:
                    description: 'The installation that manages this resource: namespace
                      and name of its Lease, or of its Deployment if it has no Lease.'
                    type: string
                  other:
                    description: A second installation that also watches this resource
                      but does not act. Uninstall it, or give each installation its
                      own namespaces.
                    type: string
                type: object
              plan:
                description: Pending steps of a change, if changes require approval.
                properties:
                  approval:
                    description: Waiting, Approved, or Outdated (the annotation approves
                      a different plan, which has not finished).
                    type: string
                  done:
                    description: Number of completed steps.
                    type: integer
                  hash:
                    description: ID of the plan. To approve the plan, set the annotation
                      zookeeper.quorate.dev/approve to this value.
                    type: string
                  more:
                    description: Number of later steps that are not listed.
                    type: integer
                  outline:
                    description: Summary of all steps, from which the hash is computed.
                    items:
                      type: string
                    type: array
                  steps:
                    description: The next steps, in order.
                    items:
                      properties:
                        action:
                          description: Remove, Restart, Add, Replace or GrowVolume.
                          type: string
                        canary:
                          description: The canary that must pass before this step
                            starts.
                          properties:
                            member:
                              description: Name of the canary's pod.
                              type: string
                            soakSeconds:
                              description: How long the canary must stay healthy.
                              type: integer
                            until:
                              description: When that time ends. Absent until the canary
                                is ready.
                              type: string
                          type: object
                        number:
                          description: Position in the plan, starting at 1.
                          type: integer
                        quorum:
                          description: State of the quorum before, during and after
                            the step.
                          type: string
                        subject:
                          description: Name of the affected pod or PVC.
                          type: string
                        why:
                          description: Why the step is necessary.
                          type: string
                      type: object
                    type: array
                type: object
              previousApproval:
                description: The value of the annotation zookeeper.quorate.dev/approve
                  when no plan was last pending. It does not make a later plan Outdated.
                type: string
              problems:
                description: Problems that the diagnostic rules found, with root causes
                  first.
                items:
                  properties:
                    causedBy:
                      description: Rule that found the likely cause of this problem.
                      type: string
                    command:
                      description: Suggested command to run next.
                      type: string
                    level:
                      description: 'Severity: Critical, Warning or Info.'
                      type: string
                    member:
                      description: Pod name of the affected member, if any.
                      type: string
                    message:
                      description: What is wrong, and how to fix it.
                      type: string
                    rule:
                      description: Name of the diagnostic rule that found the problem.
                      type: string
                    runbook:
                      description: Link to the runbook of the rule.
                      type: string
                    since:
                      description: Start of the problem (RFC 3339).
                      type: string
                  type: object
                type: array
              quorum:
                description: The leader and the number of synced voters.
                properties:
                  configVersion:
                    description: Version of the committed dynamic configuration, in
                      hexadecimal.
                    type: string
                  leader:
                    description: Pod name of the leader. Absent if there is no leader.
                    type: string
                  majority:
                    description: Number of voters that a quorum requires.
                    type: integer
                  mayLose:
                    description: Number of synced voters that can fail without losing
                      the quorum.
                    type: integer
                  summary:
                    description: One-line summary, for example "3/3, may lose 1".
                    type: string
                  synced:
                    description: Number of voters that are synced with the leader,
                      including the leader.
                    type: integer
                  voters:
                    description: Number of voters in the committed dynamic configuration.
                    type: integer
                type: object
              ready:
                description: Serving and desired voters, for example 3/3.
                type: string
              readyReplicas:
                description: Number of voters that serve clients.
                type: integer
              replicas:
                description: Number of voter pods that exist.
                type: integer
              rollout:
                description: Progress of the current rollout.
                properties:
                  member:
                    description: Pod name of the member that is being updated.
                    type: string
                  observerRevision:
                    description: Desired revision of the observers.
                    type: string
                  reason:
                    description: Why the members are being updated.
                    type: string
                  revision:
                    description: Desired revision of the configuration and pod template.
                    type: string
                  startedAt:
                    description: Start of the rollout (RFC 3339).
                    type: string
                  total:
                    description: Total number of members.
                    type: integer
                  updated:
                    description: Number of members that run the desired revision.
                    type: integer
                type: object
              sasl:
                description: SASL stage and Kerberos names. Absent if SASL is disabled.
                properties:
                  keyVersions:
                    description: Key version numbers (kvno) of that principal in the
                      members' keytab.
                    items:
                      type: integer
                    type: array
                  mechanism:
                    description: DIGEST-MD5 or Kerberos.
                    type: string
                  principal:
                    description: The Kerberos principal of the members.
                    type: string
                  serviceNames:
                    description: The principals that clients request from the KDC
                      for the members' host names, unless they set zookeeper.server.principal.
                      Each one that is used must be an alias of the members' principal.
                    items:
                      type: string
                    type: array
                  stage:
                    description: 'Stage of enabling SASL that all members have reached:
                      Off, Accepted or Required. Do not give clients a login while
                      it is Off.'
                    type: string
                type: object
              selector:
                description: Label selector of the voter pods, for the scale subresource.
                type: string
              tls:
                description: TLS stage and certificate. Absent if TLS is disabled.
                properties:
                  issuer:
                    description: Issuer of the certificate that members present to
                      clients.
                    type: string
                  notAfter:
                    description: Expiry time of that certificate (RFC 3339).
                    type: string
                  stage:
                    description: 'Stage of enabling TLS that all members have reached:
                      Plain, Accepting, Dialling or Required, in this order.'
                    type: string
                type: object
              version:
                description: ZooKeeper version of the members, for example 3.9.7,
                  or 3.9.6 → 3.9.7 during an upgrade.
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 40 characters, because pod names
            and labels contain it; choose a shorter name'
          rule: self.metadata.name.size()<=40||self.metadata.name.size()<=50&&self.?spec.?adopt.?from.orValue('')=='PravegaResource'&&self.?spec.?observers.?replicas.orValue(0)==0
        - message: 'metadata.name: must be valid as a Service name; use lowercase
            letters, digits and dashes, and start with a letter'
          rule: self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
        - message: 'tls.certificate.secretName: the operator manages this Secret;
            use a different name, or remove tls.certificate'
          optionalOldSelf: true
          rule: '!(self.?spec.?tls.?certificate.?secretName.orValue('''')in[self.metadata.name+''-ca'',self.metadata.name+''-tls'',self.metadata.name+''-client-tls''])||self.spec.tls.certificate.secretName
            in[?oldSelf.?spec.?tls.?certificate.?secretName]'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .status.ready
      name: Ready
      type: string
    - jsonPath: .status.quorum.leader
      name: Leader
      type: string
    - jsonPath: .status.version
      name: Version
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.quorum.summary
      name: Quorum
      priority: 1
      type: string
    - jsonPath: .status.rollout.revision
      name: Revision
      priority: 1
      type: string
    - jsonPath: .status.endpoint
      name: Endpoint
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    deprecated: true
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: An Apache ZooKeeper ensemble that the Quorate operator manages.
          This version has the same fields as v1beta1; see that version for their
          descriptions.
        properties:
          spec:
            properties:
              adopt:
                properties:
                  from:
                    enum:
                    - PravegaOperator
                    - PravegaResource
                    - StatefulSet
                    type: string
                  logins:
                    items:
                      type: string
                    maxItems: 200
                    type: array
                  members:
                    properties:
                      saslSecretName:
                        maxLength: 253
                        type: string
                      tlsSecretName:
                        maxLength: 253
                        type: string
                    type: object
                  services:
                    items:
                      type: string
                    maxItems: 10
                    type: array
                  subPath:
                    maxLength: 128
                    type: string
                  tlsClientPort:
                    maximum: 65535
                    minimum: 1024
                    type: integer
                required:
                - from
                type: object
              applications:
                properties:
                  namespaces:
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-validations:
                    - message: 'applications.namespaces: invalid namespace name; use
                        lowercase letters, digits and dashes, or "*" for all namespaces'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.all(n,n=='*'||n.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))
                type: object
              clientService:
                properties:
                  annotations:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 4096
                      type: string
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  externalTrafficPolicy:
                    enum:
                    - Cluster
                    - Local
                    type: string
                  labels:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 63
                      type: string
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: invalid label value; use at most 63 letters, digits
                        and - _ . and start and end with a letter or digit
                      rule: self.all(k,self[k].matches(r'^([^\W_]([-\w.]{0,61}[^\W_])?)?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  loadBalancerSourceRanges:
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: 'clientService.loadBalancerSourceRanges: invalid CIDR
                        range; use a value such as 203.0.113.0/24'
                      rule: self.all(r,r.matches('^[0-9a-fA-F.:]{2,45}/[0-9]{1,3}$'))
                  perMember:
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        maxProperties: 50
                        type: object
                      host:
                        maxLength: 200
                        type: string
                      type:
                        enum:
                        - ClusterIP
                        - LoadBalancer
                        - NodePort
                        type: string
                    required:
                    - type
                    type: object
                    x-kubernetes-validations:
                    - message: 'clientService.perMember: not reachable by external
                        clients; set type: LoadBalancer, or type: NodePort with a
                        host'
                      rule: self.type=='LoadBalancer'||self.type=='NodePort'&&has(self.host)
                  trafficDistribution:
                    enum:
                    - PreferClose
                    - PreferSameNode
                    - PreferSameZone
                    type: string
                  type:
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - NodePort
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'clientService.loadBalancerSourceRanges: requires a load
                    balancer; set type: LoadBalancer, or use networkPolicy.clients'
                  rule: '!has(self.loadBalancerSourceRanges)||size(self.loadBalancerSourceRanges)==0||has(self.type)&&self.type==''LoadBalancer''||has(self.perMember)&&self.perMember.type==''LoadBalancer'''
              commonMetadata:
                properties:
                  annotations:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 4096
                      type: string
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  labels:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 63
                      type: string
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: invalid label value; use at most 63 letters, digits
                        and - _ . and start and end with a letter or digit
                      rule: self.all(k,self[k].matches(r'^([^\W_]([-\w.]{0,61}[^\W_])?)?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                type: object
              config:
                maxProperties: 100
                type: object
                x-kubernetes-preserve-unknown-fields: true
              diagnosis:
                properties:
                  performanceProbe:
                    properties:
                      enabled:
                        type: boolean
                      intervalSeconds:
                        maximum: 3600
                        minimum: 5
                        type: integer
                    type: object
                  thresholds:
                    additionalProperties:
                      type: number
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: 'diagnosis.thresholds: a key is not a rule with a threshold;
                        use a rule from docs/reference/diagnostic-rules.md, such as
                        SlowLogDisk'
                      rule: self.all(k,k in['DiskFilling','FileDescriptors','HeapPressure','ProcessorLimit','ZxidRollOver','AuthFailures','ConnectionChurn','ConnectionImbalance','ConnectionLimit','ContainerRestarted','DataDivergence','DataTooLarge','EphemeralSurge','HeapFilling','LaggingMember','LeaderFlapping','LongPauses','OversizeData','PendingSyncs','ProbeSlow','QuotaNearlyUsed','RequestQueue','SaslLoginFailures','SessionsExpiring','SlowElection','SlowLogDisk','SlowReads','SlowSnapshots','SlowSync','SlowWrites','SyncLoops','ThrottlingActive','TooManyNodes','TooManyWatches','UnrecoverableError','WatchStorm'])
                    - message: 'diagnosis.thresholds: values must not be negative,
                        and percentages must be below 100, for example DiskFilling:
                        80'
                      rule: self.all(k,self[k]>=0.0&&(self[k]<100.0||!(k in['DiskFilling','FileDescriptors','HeapPressure','ProcessorLimit','ZxidRollOver'])))
                type: object
              firstServerId:
                maximum: 91
                minimum: 0
                type: integer
              image:
                maxLength: 512
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'image: invalid image reference; use a lowercase name without
                    a protocol, such as docker.io/library/zookeeper:3.9.7'
                  optionalOldSelf: true
                  rule: self in[?oldSelf]||self.matches(r'^([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*(:[0-9]{1,5})?/)?[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*(/[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@[A-Za-z0-9_.+-]+:[0-9A-Fa-f]{32,})?$')
              jvm:
                properties:
                  heap:
                    maxLength: 20
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a quantity from 48Mi to 1Ti, for example 512Mi;
                        omit it to use 60% of the memory limit
                      reason: FieldValueForbidden
                      rule: type(self)in[int]?self>=50331648&&self<=1099511627776:isQuantity(self)&&quantity(self).compareTo(quantity('48Mi'))>=0&&quantity(self).compareTo(quantity('1Ti'))<=0
                  options:
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: 'jvm.options: invalid JVM option; use one option per
                        entry, without spaces, quotes or shell characters'
                      rule: self.all(o,o.matches(r'^(-X[a-z]|-XX:|-D|-javaagent:|-agentlib:|-agentpath:|-verbose|-ea|-da|-server|--add-(opens|exports|modules|reads)=|--enable-).*$')&&o.matches(r'^[A-Za-z0-9_.,:=/+%@~^*-]+$'))
                    - message: 'jvm.options: heap options are not allowed; set jvm.heap
                        instead'
                      rule: self.all(o,!o.matches(r'^-XX:.*RAM.*$'))
                    - message: 'jvm.options: an option overrides one that the operator
                        sets; remove the option for file.encoding, java.security.properties,
                        logback.configurationFile, OnOutOfMemoryError, Flags or VMOptionsFile'
                      rule: self.all(o,o.matches(r'^(-Dfile.encoding=(?i:UTF-?8)|-Djava.security.properties=/quorate/config/java.security)$')||!o.matches(r'^(-Djava\.security\.properties=.*|-Dlogback\.configurationFile=.*|-Dfile\.encoding=.*|-XX:-ExitOnOutOfMemoryError|-XX:OnOutOfMemoryError=.*|-XX:Flags=.*|-XX:VMOptionsFile=.*)$'))
                type: object
              logging:
                properties:
                  format:
                    enum:
                    - JSON
                    - Text
                    type: string
                  level:
                    enum:
                    - DEBUG
                    - ERROR
                    - INFO
                    - "OFF"
                    - TRACE
                    - WARN
                    type: string
                  loggers:
                    additionalProperties:
                      enum:
                      - DEBUG
                      - ERROR
                      - INFO
                      - "OFF"
                      - TRACE
                      - WARN
                      type: string
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: 'logging.loggers: invalid logger name; use only letters,
                        digits and . _ $, for example org.apache.zookeeper.server.quorum'
                      rule: self.all(k,k.matches('^[A-Za-z0-9_.$]{1,200}$'))
                type: object
              memberTls:
                type: boolean
              migrateFrom:
                properties:
                  servers:
                    items:
                      type: string
                    maxItems: 9
                    type: array
                  until:
                    enum:
                    - Following
                    - Moved
                    type: string
                required:
                - servers
                type: object
              networkPolicy:
                properties:
                  clients:
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    maxItems: 50
                    type: array
                  members:
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    maxItems: 50
                    type: array
                  monitoring:
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    maxItems: 50
                    type: array
                type: object
                x-kubernetes-validations:
                - message: 'lists no peers, so it would restrict nothing; set clients,
                    for example to [{podSelector: {}}] for this namespace, or remove
                    networkPolicy'
                  optionalOldSelf: true
                  rule: size(self.?clients.orValue([]))+size(self.?monitoring.orValue([]))+size(self.?members.orValue([]))>0||self
                    in[?oldSelf]
              observers:
                properties:
                  pod:
                    properties:
                      affinity:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      annotations:
                        additionalProperties:
                          anyOf:
                          - enum:
                            - a string; put numbers and booleans in quotes
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                          maxLength: 4096
                          type: string
                        maxProperties: 50
                        type: object
                      imagePullSecrets:
                        items:
                          properties:
                            name:
                              type: string
                          type: object
                        maxItems: 20
                        type: array
                      labels:
                        additionalProperties:
                          anyOf:
                          - enum:
                            - a string; put numbers and booleans in quotes
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                          maxLength: 63
                          type: string
                        maxProperties: 50
                        type: object
                      nodeSelector:
                        additionalProperties:
                          anyOf:
                          - enum:
                            - a string; put numbers and booleans in quotes
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                          maxLength: 63
                          type: string
                        maxProperties: 50
                        type: object
                      priorityClassName:
                        maxLength: 253
                        type: string
                      resources:
                        properties:
                          claims:
                            items:
                              properties:
                                name:
                                  type: string
                                request:
                                  type: string
                              type: object
                            type: array
                          limits:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          requests:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        type: object
                      securityContext:
                        properties:
                          appArmorProfile:
                            properties:
                              localhostProfile:
                                type: string
                              type:
                                type: string
                            type: object
                          fsGroup:
                            type: integer
                          fsGroupChangePolicy:
                            type: string
                          runAsGroup:
                            type: integer
                          runAsNonRoot:
                            type: boolean
                          runAsUser:
                            type: integer
                          seLinuxChangePolicy:
                            type: string
                          seLinuxOptions:
                            properties:
                              level:
                                type: string
                              role:
                                type: string
                              type:
                                type: string
                              user:
                                type: string
                            type: object
                          seccompProfile:
                            properties:
                              localhostProfile:
                                type: string
                              type:
                                type: string
                            type: object
                          supplementalGroups:
                            items:
                              type: integer
                            type: array
                          supplementalGroupsPolicy:
                            type: string
                          sysctls:
                            items:
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                              type: object
                            type: array
                          windowsOptions:
                            properties:
                              gmsaCredentialSpec:
                                type: string
                              gmsaCredentialSpecName:
                                type: string
                              hostProcess:
                                type: boolean
                              runAsUserName:
                                type: string
                            type: object
                        type: object
                      serviceAccountName:
                        maxLength: 253
                        type: string
                      template:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      terminationGracePeriodSeconds:
                        maximum: 3600
                        minimum: 10
                        type: integer
                      tolerations:
                        items:
                          properties:
                            effect:
                              maxLength: 63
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
                      topologySpreadConstraints:
                        items:
                          properties:
                            labelSelector:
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
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                            matchLabelKeys:
                              items:
                                type: string
                              type: array
                            maxSkew:
                              type: integer
                            minDomains:
                              type: integer
                            nodeAffinityPolicy:
                              type: string
                            nodeTaintsPolicy:
                              type: string
                            topologyKey:
                              type: string
                            whenUnsatisfiable:
                              type: string
                          type: object
                        maxItems: 20
                        type: array
                    type: object
                  replicas:
                    maximum: 100
                    minimum: 0
                    type: integer
                  storage:
                    properties:
                      acknowledgeDataLoss:
                        type: boolean
                      data:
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
                          maxSize:
                            maxLength: 20
                            type: string
                          size:
                            maxLength: 20
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - message: must be a quantity of at least 256Mi to hold
                                transaction logs and snapshots, for example 10Gi
                              reason: FieldValueForbidden
                              rule: type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0
                          storageClassName:
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                          volumeAttributesClassName:
                            maxLength: 253
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: 'maxSize: must be a quantity that is not less than
                            size, for example 100Gi'
                          rule: '!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0'
                      log:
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
                          maxSize:
                            maxLength: 20
                            type: string
                          size:
                            maxLength: 20
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - message: must be a quantity of at least 256Mi to hold
                                transaction logs and snapshots, for example 10Gi
                              reason: FieldValueForbidden
                              rule: type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0
                          storageClassName:
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                          volumeAttributesClassName:
                            maxLength: 253
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: 'maxSize: must be a quantity that is not less than
                            size, for example 100Gi'
                          rule: '!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0'
                      retention:
                        properties:
                          whenDeleted:
                            enum:
                            - Delete
                            - Retain
                            type: string
                          whenScaled:
                            enum:
                            - Delete
                            - Retain
                            type: string
                        type: object
                      type:
                        default: Persistent
                        enum:
                        - Ephemeral
                        - Persistent
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'storage.data: is required; set data: {size: 10Gi},
                        or for tests type: Ephemeral with acknowledgeDataLoss: true'
                      rule: self.type=='Ephemeral'||has(self.data)
                    - message: 'storage.acknowledgeDataLoss: Ephemeral storage loses
                        acknowledged writes when pods are deleted; set it to true,
                        or use type: Persistent'
                      rule: self.type!='Ephemeral'||(has(self.acknowledgeDataLoss)&&self.acknowledgeDataLoss)
                    - message: 'storage: data and log are not allowed with type Ephemeral;
                        remove them, or use type: Persistent'
                      rule: self.type!='Ephemeral'||(!has(self.data)&&!has(self.log))
                    - message: 'storage.type: cannot change, because members would
                        start without their data; revert it, or migrate to a new ensemble'
                      rule: self.type==oldSelf.type
                    - message: 'storage.log: cannot be added or removed after creation;
                        revert the change, or migrate to a new ensemble'
                      rule: has(self.log)==has(oldSelf.log)
                type: object
              paused:
                type: boolean
              pod:
                properties:
                  affinity:
                    properties:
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
                      podAffinity:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      podAntiAffinity:
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                podAffinityTerm:
                                  properties:
                                    labelSelector:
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
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                    namespaceSelector:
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
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                    topologyKey:
                                      type: string
                                  type: object
                                weight:
                                  type: integer
                              type: object
                            type: array
                          requiredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                labelSelector:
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
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                matchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                mismatchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                namespaceSelector:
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
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                namespaces:
                                  items:
                                    type: string
                                  type: array
                                topologyKey:
                                  type: string
                              type: object
                            type: array
                        type: object
                    type: object
                  annotations:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 4096
                      type: string
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*.
                        To restart the members, set zookeeper.quorate.dev/restart-at
                        in metadata.annotations'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  imagePullSecrets:
                    items:
                      properties:
                        name:
                          type: string
                      type: object
                    maxItems: 20
                    type: array
                  labels:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 63
                      type: string
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: invalid label value; use at most 63 letters, digits
                        and - _ . and start and end with a letter or digit
                      rule: self.all(k,self[k].matches(r'^([^\W_]([-\w.]{0,61}[^\W_])?)?$'))
                    - message: 'remove the reserved keys: app.kubernetes.io/{name,component,managed-by},
                        controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*'
                      rule: self.all(k,!k.matches(r'^((zookeeper\.quorate\.dev|(statefulset|apps|kubectl)\.kubernetes\.io)/.*|controller-revision-hash|app\.kubernetes\.io/(name|managed-by|component))$'))
                  nodeSelector:
                    additionalProperties:
                      anyOf:
                      - enum:
                        - a string; put numbers and booleans in quotes
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                      maxLength: 63
                      type: string
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: invalid label or annotation key; use letters, digits
                        and - _ . with an optional prefix such as example.com/
                      rule: self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\W_]([-\w.]{0,61}[^\W_])?$'))
                    - message: invalid label value; use at most 63 letters, digits
                        and - _ . and start and end with a letter or digit
                      rule: self.all(k,self[k].matches(r'^([^\W_]([-\w.]{0,61}[^\W_])?)?$'))
                  priorityClassName:
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                  resources:
                    properties:
                      claims:
                        items:
                          properties:
                            name:
                              type: string
                            request:
                              type: string
                          type: object
                        type: array
                      limits:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      requests:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    type: object
                  securityContext:
                    properties:
                      appArmorProfile:
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        type: object
                      fsGroup:
                        type: integer
                      fsGroupChangePolicy:
                        type: string
                      runAsGroup:
                        type: integer
                      runAsNonRoot:
                        type: boolean
                      runAsUser:
                        type: integer
                      seLinuxChangePolicy:
                        type: string
                      seLinuxOptions:
                        properties:
                          level:
                            type: string
                          role:
                            type: string
                          type:
                            type: string
                          user:
                            type: string
                        type: object
                      seccompProfile:
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        type: object
                      supplementalGroups:
                        items:
                          type: integer
                        type: array
                      supplementalGroupsPolicy:
                        type: string
                      sysctls:
                        items:
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          type: object
                        type: array
                      windowsOptions:
                        properties:
                          gmsaCredentialSpec:
                            type: string
                          gmsaCredentialSpecName:
                            type: string
                          hostProcess:
                            type: boolean
                          runAsUserName:
                            type: string
                        type: object
                    type: object
                  serviceAccountName:
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                  template:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  terminationGracePeriodSeconds:
                    maximum: 3600
                    minimum: 10
                    type: integer
                  tolerations:
                    items:
                      properties:
                        effect:
                          maxLength: 63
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
                    x-kubernetes-validations:
                    - message: 'pod.tolerations: effect must be NoSchedule, PreferNoSchedule
                        or NoExecute; omit effect to match all'
                      rule: self.all(t,!has(t.effect)||t.effect in['','NoSchedule','PreferNoSchedule','NoExecute'])
                  topologySpreadConstraints:
                    items:
                      properties:
                        labelSelector:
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
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        matchLabelKeys:
                          items:
                            type: string
                          type: array
                        maxSkew:
                          type: integer
                        minDomains:
                          type: integer
                        nodeAffinityPolicy:
                          type: string
                        nodeTaintsPolicy:
                          type: string
                        topologyKey:
                          type: string
                        whenUnsatisfiable:
                          type: string
                      type: object
                    maxItems: 20
                    type: array
                type: object
              replicas:
                default: 3
                maximum: 9
                minimum: 1
                type: integer
                x-kubernetes-validations:
                - message: 2 voters tolerate no more failures than 1; use 1 or 3
                  rule: self!=2
                - message: 4 voters tolerate no more failures than 3; use 3 or 5
                  rule: self!=4
                - message: 6 voters tolerate no more failures than 5; use 5 or 7
                  rule: self!=6
                - message: 8 voters tolerate no more failures than 7; use 7 or 9
                  rule: self!=8
              restoreFrom:
                properties:
                  backup:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  storage:
                    properties:
                      azure:
                        properties:
                          account:
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'azure.account: use only the name of the storage
                                account, which has 3 to 24 lowercase letters and digits'
                              rule: self.matches(r'^\s*[a-z0-9]{3,24}\s*$')
                          container:
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'azure.container: use only lowercase letters,
                                digits and single hyphens; put any directory in storage.path'
                              rule: self.matches(r'^\s*[a-z0-9]+(-[a-z0-9]+)*\s*$')
                          endpoint:
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'azure.endpoint: must be a URL without the
                                container and without a SAS token, for example https://example.blob.core.usgovcloudapi.net'
                              rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                                - message: 'proxy.url: must be a URL with a port,
                                    such as http://proxy.example.com:3128; put a login
                                    into the Secret in proxy.secretName'
                                  rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                            required:
                            - url
                            type: object
                          secretName:
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                        required:
                        - account
                        - container
                        type: object
                      claimName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                      gcs:
                        properties:
                          bucket:
                            maxLength: 222
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: 'gcs.bucket: use only lowercase letters, digits
                                and . - _; omit gs:// and put any directory in storage.path'
                              rule: self.matches(r'^\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\s*$')
                          endpoint:
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'gcs.endpoint: must be a URL without the bucket,
                                for example https://storage.europe-west3.rep.googleapis.com'
                              rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                                - message: 'proxy.url: must be a URL with a port,
                                    such as http://proxy.example.com:3128; put a login
                                    into the Secret in proxy.secretName'
                                  rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                            required:
                            - url
                            type: object
                          secretName:
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                        required:
                        - bucket
                        type: object
                      keySecretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                      path:
                        maxLength: 200
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'storage.path: invalid path; use letters, digits
                            and . _ = @ + - between slashes, for example backups/zk'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\s*$')&&!self.contains('..')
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
                            - message: 's3.bucket: use only letters, digits and .
                                - _; omit s3:// and put any directory in storage.path'
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[^\W_][\w.-]*[^\W_]\s*$')
                          endpoint:
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 's3.endpoint: must be a URL without the bucket,
                                for example https://minio.example.com:9000'
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                                - message: 'proxy.url: must be a URL with a port,
                                    such as http://proxy.example.com:3128; put a login
                                    into the Secret in proxy.secretName'
                                  rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                            required:
                            - url
                            type: object
                          region:
                            maxLength: 63
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 's3.region: invalid region; use a name such
                                as eu-west-1'
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[A-Za-z0-9-]+\s*$')
                          secretName:
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: invalid object name; use lowercase letters,
                                digits, dashes and dots
                              optionalOldSelf: true
                              rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                        required:
                        - bucket
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'storage: requires exactly one of s3, azure, gcs and
                        claimName; set one of them'
                      rule: '[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)'
                  until:
                    maxLength: 40
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'restoreFrom.until: must be a time with a time zone,
                        for example 2026-12-20T09:14:00Z or 2026-12-20T10:14:00+01:00'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*((?i:latest)|\d{4}-\d\d-\d\d[Tt
                        ]\d\d:\d\d(:\d\d([.]\d+)?)?([Zz]|[+-]\d\d(:?\d\d)*))\s*$')
                type: object
              rollout:
                properties:
                  approval:
                    enum:
                    - Automatic
                    - Manual
                    type: string
                  canarySoakSeconds:
                    maximum: 86400
                    minimum: 0
                    type: integer
                  paused:
                    type: boolean
                  progressDeadlineSeconds:
                    maximum: 86400
                    minimum: 60
                    type: integer
                  spreadVoters:
                    type: boolean
                  windows:
                    items:
                      properties:
                        duration:
                          maxLength: 10
                          type: string
                          x-kubernetes-validations:
                          - message: 'rollout.windows.duration: invalid duration;
                              use a value such as 4h or 1h30m'
                            rule: self.matches(r'^([0-9]+h)?([0-9]+m)?$')&&self!=''
                        schedule:
                          maxLength: 100
                          type: string
                          x-kubernetes-validations:
                          - message: 'rollout.windows.schedule: must be a cron expression
                              with five fields, for example "0 2 * * 6" (Saturdays
                              at 02:00)'
                            rule: self.matches(r'^\s*(@[A-Za-z]+|\S+(\s+\S+){4})\s*$')
                        timeZone:
                          maxLength: 64
                          type: string
                          x-kubernetes-validations:
                          - message: 'rollout.windows.timeZone: abbreviations are
                              ambiguous; use an IANA time zone name such as America/New_York'
                            rule: '!self.matches(''^[A-Z]{3,4}$'')||self in[''CET'',''EET'',''GMT'',''MET'',''PRC'',''ROK'',''UCT'',''UTC'',''WET'']'
                      required:
                      - duration
                      - schedule
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-validations:
                    - message: 'rollout.windows: duration must be from 1m to 168h,
                        for example 4h or 1h30m'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.all(w,!w.duration.matches('^([0-9]+h)?([0-9]+m)?$')||w.duration==''||duration(w.duration)>=duration('1m')&&duration(w.duration)<=duration('168h'))
                type: object
              sasl:
                properties:
                  clients:
                    enum:
                    - Accepted
                    - Required
                    type: string
                  kerberos:
                    properties:
                      names:
                        enum:
                        - Full
                        - Short
                        - WithoutRealm
                        type: string
                      principal:
                        maxLength: 512
                        type: string
                      rules:
                        items:
                          type: string
                        maxItems: 50
                        type: array
                      secretName:
                        maxLength: 253
                        type: string
                    required:
                    - principal
                    - secretName
                    type: object
                required:
                - clients
                type: object
              stopped:
                type: boolean
              storage:
                properties:
                  acknowledgeDataLoss:
                    type: boolean
                  data:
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
                      maxSize:
                        maxLength: 20
                        type: string
                      size:
                        maxLength: 20
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: must be a quantity of at least 256Mi to hold transaction
                            logs and snapshots, for example 10Gi
                          reason: FieldValueForbidden
                          rule: type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0
                      storageClassName:
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                      volumeAttributesClassName:
                        maxLength: 253
                        type: string
                    required:
                    - size
                    type: object
                    x-kubernetes-validations:
                    - message: 'maxSize: must be a quantity that is not less than
                        size, for example 100Gi'
                      rule: '!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0'
                  log:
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
                      maxSize:
                        maxLength: 20
                        type: string
                      size:
                        maxLength: 20
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: must be a quantity of at least 256Mi to hold transaction
                            logs and snapshots, for example 10Gi
                          reason: FieldValueForbidden
                          rule: type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0
                      storageClassName:
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          rule: self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                      volumeAttributesClassName:
                        maxLength: 253
                        type: string
                    required:
                    - size
                    type: object
                    x-kubernetes-validations:
                    - message: 'maxSize: must be a quantity that is not less than
                        size, for example 100Gi'
                      rule: '!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0'
                  retention:
                    properties:
                      whenDeleted:
                        enum:
                        - Delete
                        - Retain
                        type: string
                      whenScaled:
                        enum:
                        - Delete
                        - Retain
                        type: string
                    type: object
                  type:
                    default: Persistent
                    enum:
                    - Ephemeral
                    - Persistent
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'storage.data: is required; set data: {size: 10Gi}, or
                    for tests type: Ephemeral with acknowledgeDataLoss: true'
                  rule: self.type=='Ephemeral'||has(self.data)
                - message: 'storage.acknowledgeDataLoss: Ephemeral storage loses acknowledged
                    writes when pods are deleted; set it to true, or use type: Persistent'
                  rule: self.type!='Ephemeral'||(has(self.acknowledgeDataLoss)&&self.acknowledgeDataLoss)
                - message: 'storage: data and log are not allowed with type Ephemeral;
                    remove them, or use type: Persistent'
                  rule: self.type!='Ephemeral'||(!has(self.data)&&!has(self.log))
                - message: 'storage.type: cannot change, because members would start
                    without their data; revert it, or migrate to a new ensemble'
                  rule: self.type==oldSelf.type
                - message: 'storage.log: cannot be added or removed after creation;
                    revert the change, or migrate to a new ensemble'
                  rule: has(self.log)==has(oldSelf.log)
              tls:
                properties:
                  certificate:
                    properties:
                      issuerRef:
                        properties:
                          group:
                            type: string
                          kind:
                            type: string
                          name:
                            type: string
                        required:
                        - name
                        type: object
                      request:
                        properties:
                          commonName:
                            maxLength: 64
                            type: string
                          keyAlgorithm:
                            enum:
                            - ECDSA
                            - RSA
                            type: string
                          shortNames:
                            type: boolean
                        type: object
                      secretName:
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')
                    type: object
                    x-kubernetes-validations:
                    - message: 'tls.certificate: issuerRef and secretName are both
                        set; remove one of them'
                      optionalOldSelf: true
                      rule: '!(has(self.secretName)&&has(self.issuerRef))||oldSelf.hasValue()&&has(oldSelf.value().secretName)&&has(oldSelf.value().issuerRef)'
                  clients:
                    enum:
                    - Accepted
                    - Required
                    type: string
                  metrics:
                    enum:
                    - Accepted
                    - Plaintext
                    - Required
                    type: string
                  names:
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: 'tls.names: must be host names or IP addresses without
                        a port, for example zk.example.com or 203.0.113.7'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.all(n,n.matches(r'^\s*((\*\.)?([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?\.)*[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?|[0-9]{1,3}(\.[0-9]{1,3}){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*)\s*$'))
                  trustedCAs:
                    items:
                      properties:
                        secretName:
                          maxLength: 200
                          type: string
                      required:
                      - secretName
                      type: object
                    maxItems: 10
                    type: array
                required:
                - clients
                type: object
              version:
                anyOf:
                - enum:
                  - a full version with three parts, such as 3.9.7
                - maximum: -1000000000000
                  not:
                    enum:
                    - true
                    - false
                maxLength: 16
                type: string
                x-kubernetes-validations:
                - message: 'version: not a valid ZooKeeper version; use a full version
                    such as 3.9.7'
                  rule: self.matches('^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$')
                - message: 'version: 3.9.3 can lose acknowledged writes (ZOOKEEPER-4925);
                    use 3.9.7'
                  rule: self!='3.9.3'
                - message: 'version: this operator supports only ZooKeeper 3.8, 3.9
                    and 3.10; use 3.9.7, or an operator release that supports this
                    version'
                  rule: '!self.matches(''^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$'')||self.startsWith(''3.8.'')||self.startsWith(''3.9.'')||self.startsWith(''3.10.'')'
                - message: 'version: patch releases before 3.8.5 and 3.9.2 can lose
                    transactions; use 3.9.7'
                  rule: '!(self in[''3.8.0'',''3.8.1'',''3.8.2'',''3.8.3'',''3.8.4'',''3.9.0'',''3.9.1''])'
            type: object
            x-kubernetes-validations:
            - message: 'storage: is required; set storage: {data: {size: 10Gi}}, or
                for tests type: Ephemeral with acknowledgeDataLoss: true'
              rule: has(self.storage)
            - message: 'stopped: not allowed with Ephemeral storage, because all data
                would be lost; remove stopped, or delete the ZookeeperCluster'
              rule: '!has(self.stopped)||!self.stopped||!has(self.storage)||self.storage.type!=''Ephemeral'''
            - message: 'memberTls: cannot be false while tls is set, because clients''
                data would travel in plaintext between members; remove one of the
                two'
              rule: '!has(self.memberTls)||self.memberTls||!has(self.tls)'
          status:
            default:
              observedGeneration: -1
            properties:
              advisories:
                items:
                  properties:
                    about:
                      type: string
                    fixedIn:
                      type: string
                    id:
                      type: string
                  type: object
                type: array
              blocked:
                items:
                  properties:
                    member:
                      type: string
                    message:
                      type: string
                    reason:
                      type: string
                    since:
                      type: string
                    sourceServer:
                      properties:
                        action:
                          type: string
                        host:
                          type: string
                        last:
                          type: boolean
                      type: object
                    subject:
                      type: string
                  type: object
                type: array
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              configurationHistory:
                items:
                  properties:
                    changed:
                      items:
                        type: string
                      type: array
                    more:
                      type: integer
                    revision:
                      type: string
                    time:
                      type: string
                  type: object
                type: array
              deletesPvcsOf:
                items:
                  type: string
                type: array
              endpoint:
                type: string
              estimates:
                properties:
                  memberJoinSeconds:
                    type: integer
                  memberRestartSeconds:
                    type: integer
                  rollingRestartSeconds:
                    type: integer
                  source:
                    type: string
                  writePauseMillis:
                    type: integer
                type: object
              formed:
                properties:
                  configVersion:
                    type: string
                  time:
                    type: string
                type: object
              leaderHistory:
                items:
                  properties:
                    cause:
                      type: string
                    epoch:
                      type: integer
                    from:
                      type: string
                    time:
                      type: string
                    to:
                      type: string
                  type: object
                type: array
              members:
                items:
                  properties:
                    id:
                      type: integer
                    lookup:
                      type: string
                    message:
                      type: string
                    name:
                      type: string
                    ready:
                      type: boolean
                    revision:
                      type: string
                    role:
                      type: string
                    state:
                      type: string
                    version:
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              observedGeneration:
                type: integer
              operator:
                properties:
                  askedBy:
                    type: string
                  name:
                    type: string
                  other:
                    type: string
                type: object
              plan:
                properties:
                  approval:
                    type: string
                  done:
                    type: integer
                  hash:
                    type: string
                  more:
                    type: integer
                  outline:
                    items:
                      type: string
                    type: array
                  steps:
                    items:
                      properties:
                        action:
                          type: string
                        canary:
                          properties:
                            member:
                              type: string
                            soakSeconds:
                              type: integer
                            until:
                              type: string
                          type: object
                        number:
                          type: integer
                        quorum:
                          type: string
                        subject:
                          type: string
                        why:
                          type: string
                      type: object
                    type: array
                type: object
              previousApproval:
                type: string
              problems:
                items:
                  properties:
                    causedBy:
                      type: string
                    command:
                      type: string
                    level:
                      type: string
                    member:
                      type: string
                    message:
                      type: string
                    rule:
                      type: string
                    runbook:
                      type: string
                    since:
                      type: string
                  type: object
                type: array
              quorum:
                properties:
                  configVersion:
                    type: string
                  leader:
                    type: string
                  majority:
                    type: integer
                  mayLose:
                    type: integer
                  summary:
                    type: string
                  synced:
                    type: integer
                  voters:
                    type: integer
                type: object
              ready:
                type: string
              readyReplicas:
                type: integer
              replicas:
                type: integer
              rollout:
                properties:
                  member:
                    type: string
                  observerRevision:
                    type: string
                  reason:
                    type: string
                  revision:
                    type: string
                  startedAt:
                    type: string
                  total:
                    type: integer
                  updated:
                    type: integer
                type: object
              sasl:
                properties:
                  keyVersions:
                    items:
                      type: integer
                    type: array
                  mechanism:
                    type: string
                  principal:
                    type: string
                  serviceNames:
                    items:
                      type: string
                    type: array
                  stage:
                    type: string
                type: object
              selector:
                type: string
              tls:
                properties:
                  issuer:
                    type: string
                  notAfter:
                    type: string
                  stage:
                    type: string
                type: object
              version:
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 40 characters, because pod names
            and labels contain it; choose a shorter name'
          rule: self.metadata.name.size()<=40||self.metadata.name.size()<=50&&self.?spec.?adopt.?from.orValue('')=='PravegaResource'&&self.?spec.?observers.?replicas.orValue(0)==0
        - message: 'metadata.name: must be valid as a Service name; use lowercase
            letters, digits and dashes, and start with a letter'
          rule: self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
        - message: 'tls.certificate.secretName: the operator manages this Secret;
            use a different name, or remove tls.certificate'
          optionalOldSelf: true
          rule: '!(self.?spec.?tls.?certificate.?secretName.orValue('''')in[self.metadata.name+''-ca'',self.metadata.name+''-tls'',self.metadata.name+''-client-tls''])||self.spec.tls.certificate.secretName
            in[?oldSelf.?spec.?tls.?certificate.?secretName]'
    served: true
    storage: false
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeperrestores.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    categories:
    - zookeeper
    kind: ZookeeperRestore
    listKind: ZookeeperRestoreList
    plural: zookeeperrestores
    shortNames:
    - zkrestore
    singular: zookeeperrestore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .spec.path
      name: Path
      type: string
    - jsonPath: .spec.until
      name: Until
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.mode
      name: Mode
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: A restore of one subtree of a running ZooKeeper ensemble to an
          earlier time.
        properties:
          spec:
            description: The desired state.
            properties:
              check:
                description: 'Settings for mode: Check. If unset, their defaults apply.'
                properties:
                  backup:
                    description: Name of any backup of the ensemble. It selects the
                      ensemble if the storage path has backups of several. A full
                      name (<backup>.<uid>) does so even after that backup has expired.
                      If unset, the path must have backups of only one ensemble.
                    maxLength: 253
                    minLength: 1
                    type: string
                  intervalMinutes:
                    description: 'Minutes between the starts of two checks. Default:
                      60.'
                    maximum: 10080
                    minimum: 1
                    type: integer
                  maxAgeMinutes:
                    description: 'Age in minutes above which the newest data that
                      a check has restored counts as too old. Default: twice intervalMinutes,
                      plus 5; without a log archive, plus the time between scheduled
                      backups.'
                    maximum: 525600
                    minimum: 1
                    type: integer
                  memoryMebibytes:
                    description: 'Memory request and limit of the pod in MiB. The
                      pod loads all data, like a member. Default: 1024.'
                    maximum: 1048576
                    minimum: 128
                    type: integer
                  serviceAccountName:
                    description: 'ServiceAccount of the pod, for example one with
                      an IAM role. Default: storage.pod.serviceAccountName, or else
                      the default ServiceAccount of the namespace.'
                    maxLength: 253
                    minLength: 1
                    type: string
                type: object
              clusterRef:
                description: 'The ZookeeperCluster to restore into. It must be in
                  the same namespace as this resource. With mode: Check, it need not
                  exist, and only gives the default of storage.path.'
                properties:
                  name:
                    description: Name of the ZookeeperCluster.
                    maxLength: 63
                    minLength: 1
                    type: string
                  namespace:
                    description: 'Namespace of the ZookeeperCluster. A ZookeeperBackup
                      or ZookeeperBackupSchedule must be in the same namespace as
                      the ZookeeperCluster. A ZookeeperUser or ZookeeperZnode may
                      be in any namespace that the ZookeeperCluster lists in spec.applications.namespaces.
                      Default: the namespace of this resource.'
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              dryRun:
                description: 'If true, the status shows what the restore would do,
                  and no znode is changed. Default: false.'
                type: boolean
              mode:
                description: 'Missing creates the znodes that are missing. Replace
                  takes a backup, and then also resets changed znodes and deletes
                  newer ones. Report only writes the changes since the target time
                  to the log of the pod. Check regularly tests that the newest data
                  in the storage can be restored, and needs no ensemble. Default:
                  Missing.'
                enum:
                - Check
                - Missing
                - Replace
                - Report
                type: string
              path:
                description: Path of the top znode of the subtree, for example /shop/orders.
                  The paths / and /zookeeper cannot be restored. Required unless mode
                  is Check.
                maxLength: 1024
                minLength: 1
                type: string
              storage:
                description: 'Location of the transaction log archive. Copy spec.storage
                  from the ZookeeperBackupSchedule that has continuous: true.'
                properties:
                  azure:
                    description: Stores backups in Azure Blob Storage. If unset, s3,
                      gcs or claimName is required.
                    properties:
                      account:
                        description: Name of the storage account.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.account: use only the name of the storage
                            account, which has 3 to 24 lowercase letters and digits'
                          rule: self.matches(r'^\s*[a-z0-9]{3,24}\s*$')
                      container:
                        description: Name of an existing container in that account,
                          without a path.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.container: use only lowercase letters, digits
                            and single hyphens; put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9]+(-[a-z0-9]+)*\s*$')
                      endpoint:
                        description: 'URL of the account''s Blob service, without
                          the container, for example in a sovereign cloud. Default:
                          https://<account>.blob.core.windows.net.'
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.endpoint: must be a URL without the container
                            and without a SAS token, for example https://example.blob.core.usgovcloudapi.net'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                      proxy:
                        description: HTTP proxy for the requests to the storage and,
                          for workload identity, to Microsoft Entra ID. If unset,
                          the pods connect directly.
                        properties:
                          secretName:
                            description: Name of a Secret in the same namespace with
                              PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's
                              CA certificates in PROXY_CA. Its entry PROXY_URL must
                              equal url. If unset, the pods do not log in to the proxy.
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: URL of the proxy, with its port and without
                              a login, for example http://proxy.example.com:3128.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        description: Name of a Secret in the same namespace with either
                          AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN, and with ca.crt
                          for an endpoint with a private CA. If unset, backups use
                          the workload identity of their ServiceAccount.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - account
                    - container
                    type: object
                  claimName:
                    description: Stores backups on this existing PersistentVolumeClaim
                      (PVC) in the same namespace. Use storage that cannot fail together
                      with the members' volumes. If unset, s3, azure or gcs is required.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  gcs:
                    description: Stores backups in Google Cloud Storage. If unset,
                      s3, azure or claimName is required.
                    properties:
                      bucket:
                        description: Name of an existing bucket, without gs:// and
                          without a path.
                        maxLength: 222
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.bucket: use only lowercase letters, digits
                            and . - _; omit gs:// and put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\s*$')
                      endpoint:
                        description: 'URL of the service, without the bucket, for
                          example a regional endpoint. Default: https://storage.googleapis.com.'
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.endpoint: must be a URL without the bucket,
                            for example https://storage.europe-west3.rep.googleapis.com'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                      proxy:
                        description: HTTP proxy for the requests to the storage and,
                          for a service account key, to Google's token service. If
                          unset, the pods connect directly.
                        properties:
                          secretName:
                            description: Name of a Secret in the same namespace with
                              PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's
                              CA certificates in PROXY_CA. Its entry PROXY_URL must
                              equal url. If unset, the pods do not log in to the proxy.
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: URL of the proxy, with its port and without
                              a login, for example http://proxy.example.com:3128.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        description: Name of a Secret in the same namespace with a
                          service account key in key.json, and with ca.crt for an
                          endpoint with a private CA. If unset, backups use the workload
                          identity of their ServiceAccount.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                  keySecretName:
                    description: 'Name of a Secret in the same namespace with the
                      encryption key of the backups: 32 bytes in the entry "key",
                      for example from openssl rand -hex 32. Keep a copy outside the
                      Kubernetes cluster, because a restore requires the key. If unset,
                      backups are not encrypted.'
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  path:
                    description: 'Directory in the bucket or container (key prefix),
                      or on the PVC, for example backups/zk. Default: <namespace>/<ZookeeperCluster
                      name>.'
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'storage.path: invalid path; use letters, digits and
                        . _ = @ + - between slashes, for example backups/zk'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\s*$')&&!self.contains('..')
                  pod:
                    description: Identity and placement of the pods that access this
                      storage. If unset, the pods run where the members can and use
                      their ServiceAccount; a restore check uses the namespace's default
                      one.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: 'Additional annotations of the pods. Default:
                          none.'
                        maxProperties: 50
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: 'Additional labels of the pods. Default: none.'
                        maxProperties: 50
                        type: object
                      nodeAffinity:
                        description: 'Node affinity of the pods. A full restore ignores
                          this field. Default: that of the members.'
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
                        description: 'Labels that a node must have to run the pods.
                          A full restore ignores this field. Default: that of the
                          members.'
                        maxProperties: 50
                        type: object
                      serviceAccountName:
                        description: 'Existing ServiceAccount of backup, log, subtree
                          restore and check pods. A full restore runs in a member,
                          and ignores this field. Default: the members'' ServiceAccount,
                          and for a restore check the namespace''s default one.'
                        maxLength: 253
                        minLength: 1
                        type: string
                      tolerations:
                        description: 'Tolerations that let the pods run on tainted
                          nodes. A full restore ignores this field. Default: those
                          of the members.'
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
                    description: Stores backups in an Amazon S3 or S3-compatible bucket.
                      Set exactly one of s3, azure, gcs and claimName.
                    properties:
                      bucket:
                        description: Name of an existing S3 bucket, without s3://
                          and without a path. Capitals and underscores require an
                          endpoint with path-style URLs.
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.bucket: use only letters, digits and . - _;
                            omit s3:// and put any directory in storage.path'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[^\W_][\w.-]*[^\W_]\s*$')
                      endpoint:
                        description: 'URL of an S3-compatible service, without the
                          bucket, for example https://minio.example.com:9000. Default:
                          the AWS endpoint of the region.'
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.endpoint: must be a URL without the bucket,
                            for example https://minio.example.com:9000'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
                      forcePathStyle:
                        description: 'URL style for a custom endpoint. true: path-style
                          URLs. false: virtual-hosted-style URLs, with the bucket
                          in the host name, as Alibaba OSS and Huawei OBS require.
                          Default: true.'
                        type: boolean
                      kmsKeyId:
                        description: ID, ARN or alias of a KMS key. Uploads then request
                          SSE-KMS with this key, as some bucket policies require.
                          If unset, the bucket's default encryption applies.
                        maxLength: 2048
                        minLength: 1
                        type: string
                      proxy:
                        description: HTTP proxy for the requests to S3 and, for IRSA,
                          to AWS STS. If unset, the pods connect directly.
                        properties:
                          secretName:
                            description: Name of a Secret in the same namespace with
                              PROXY_USERNAME and PROXY_PASSWORD, or with the proxy's
                              CA certificates in PROXY_CA. Its entry PROXY_URL must
                              equal url. If unset, the pods do not log in to the proxy.
                            maxLength: 253
                            minLength: 1
                            type: string
                          url:
                            description: URL of the proxy, with its port and without
                              a login, for example http://proxy.example.com:3128.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      region:
                        description: 'Region of the bucket, for example eu-west-1.
                          Default: us-east-1.'
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.region: invalid region; use a name such as
                            eu-west-1'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[A-Za-z0-9-]+\s*$')
                      secretName:
                        description: Name of a Secret in the same namespace with AWS_ACCESS_KEY_ID
                          and AWS_SECRET_ACCESS_KEY. Optional entries are AWS_SESSION_TOKEN,
                          and ca.crt for an endpoint with a private CA. If unset,
                          backups use the IAM role of their ServiceAccount (IRSA or
                          EKS Pod Identity).
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'storage: requires exactly one of s3, azure, gcs and claimName;
                    set one of them'
                  rule: '[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)'
              until:
                description: Target time, with a time zone, for example 2026-12-20T09:14:00Z.
                  The transaction log archive must cover the period from this time
                  to the present. Required unless mode is Check.
                maxLength: 40
                minLength: 1
                type: string
            required:
            - clusterRef
            - storage
            type: object
            x-kubernetes-validations:
            - message: 'spec: cannot change after creation; create a new ZookeeperRestore
                instead'
              rule: self==oldSelf
          status:
            default:
              observedGeneration: -1
            description: The observed state. Only the operator writes it.
            properties:
              backup:
                description: Name of the ZookeeperBackup that was taken before znodes
                  were replaced.
                type: string
              conditions:
                description: The conditions Ready (the restore is complete) and Stalled
                  (the restore has failed permanently).
                items:
                  properties:
                    lastTransitionTime:
                      description: Time when the status last changed (RFC 3339).
                      format: date-time
                      type: string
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
                      description: True, False or Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: Type of the condition, for example Ready.
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              conflictPaths:
                description: Paths of the first conflicting znodes.
                items:
                  type: string
                type: array
              conflicts:
                description: Number of existing znodes that differed from their state
                  at the target time.
                type: integer
              created:
                description: Number of znodes that the last pod created, or would
                  create in a dry run.
                type: integer
              dataTime:
                description: 'Time of the last restored transaction, or of the backup
                  if no transaction followed it. With mode: Check, the time of the
                  newest data that a check has restored.'
                type: string
              deleted:
                description: Number of znodes that the last pod deleted, or would
                  delete in a dry run.
                type: integer
              lastZxid:
                description: 'ID (zxid) of the last restored transaction, in hexadecimal.
                  Absent with mode: Check.'
                type: string
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              pod:
                description: Name of the pod whose log has the details of the result.
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 50 characters, because the name
            of a backup is derived from it; choose a shorter name'
          rule: self.metadata.name.size()<=50
    served: true
    storage: true
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .spec.path
      name: Path
      type: string
    - jsonPath: .spec.until
      name: Until
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.mode
      name: Mode
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    deprecated: true
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A restore of one subtree of a running ZooKeeper ensemble to an
          earlier time. This version has the same fields as v1beta1; see that version
          for their descriptions.
        properties:
          spec:
            properties:
              check:
                properties:
                  backup:
                    maxLength: 253
                    minLength: 1
                    type: string
                  intervalMinutes:
                    maximum: 10080
                    minimum: 1
                    type: integer
                  maxAgeMinutes:
                    maximum: 525600
                    minimum: 1
                    type: integer
                  memoryMebibytes:
                    maximum: 1048576
                    minimum: 128
                    type: integer
                  serviceAccountName:
                    maxLength: 253
                    minLength: 1
                    type: string
                type: object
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
              dryRun:
                type: boolean
              mode:
                enum:
                - Check
                - Missing
                - Replace
                - Report
                type: string
              path:
                maxLength: 1024
                minLength: 1
                type: string
              storage:
                properties:
                  azure:
                    properties:
                      account:
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.account: use only the name of the storage
                            account, which has 3 to 24 lowercase letters and digits'
                          rule: self.matches(r'^\s*[a-z0-9]{3,24}\s*$')
                      container:
                        maxLength: 63
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.container: use only lowercase letters, digits
                            and single hyphens; put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9]+(-[a-z0-9]+)*\s*$')
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'azure.endpoint: must be a URL without the container
                            and without a SAS token, for example https://example.blob.core.usgovcloudapi.net'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - account
                    - container
                    type: object
                  claimName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  gcs:
                    properties:
                      bucket:
                        maxLength: 222
                        minLength: 3
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.bucket: use only lowercase letters, digits
                            and . - _; omit gs:// and put any directory in storage.path'
                          rule: self.matches(r'^\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\s*$')
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'gcs.endpoint: must be a URL without the bucket,
                            for example https://storage.europe-west3.rep.googleapis.com'
                          rule: self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                  keySecretName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: invalid object name; use lowercase letters, digits,
                        dashes and dots
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                  path:
                    maxLength: 200
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'storage.path: invalid path; use letters, digits and
                        . _ = @ + - between slashes, for example backups/zk'
                      optionalOldSelf: true
                      rule: self in[?oldSelf]||self.matches(r'^\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\s*$')&&!self.contains('..')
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
                        - message: 's3.bucket: use only letters, digits and . - _;
                            omit s3:// and put any directory in storage.path'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[^\W_][\w.-]*[^\W_]\s*$')
                      endpoint:
                        maxLength: 300
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.endpoint: must be a URL without the bucket,
                            for example https://minio.example.com:9000'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*(?i:https?)://[A-Za-z0-9.\[\]:-]{1,253}(/[\w.~-]+)*/?\s*$')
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
                            - message: 'proxy.url: must be a URL with a port, such
                                as http://proxy.example.com:3128; put a login into
                                the Secret in proxy.secretName'
                              rule: self.matches(r'^\s*https?://[A-Za-z0-9.\[\]:-]+:[0-9]+/?\s*$')
                        required:
                        - url
                        type: object
                      region:
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 's3.region: invalid region; use a name such as
                            eu-west-1'
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[A-Za-z0-9-]+\s*$')
                      secretName:
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: invalid object name; use lowercase letters, digits,
                            dashes and dots
                          optionalOldSelf: true
                          rule: self in[?oldSelf]||self.matches(r'^\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\s*$')
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'storage: requires exactly one of s3, azure, gcs and claimName;
                    set one of them'
                  rule: '[has(self.s3),has(self.azure),has(self.gcs),has(self.claimName)].exists_one(isSet,isSet)'
              until:
                maxLength: 40
                minLength: 1
                type: string
            required:
            - clusterRef
            - storage
            type: object
            x-kubernetes-validations:
            - message: 'spec: cannot change after creation; create a new ZookeeperRestore
                instead'
              rule: self==oldSelf
          status:
            default:
              observedGeneration: -1
            properties:
              backup:
                type: string
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              conflictPaths:
                items:
                  type: string
                type: array
              conflicts:
                type: integer
              created:
                type: integer
              dataTime:
                type: string
              deleted:
                type: integer
              lastZxid:
                type: string
              observedGeneration:
                type: integer
              pod:
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 50 characters, because the name
            of a backup is derived from it; choose a shorter name'
          rule: self.metadata.name.size()<=50
    served: true
    storage: false
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeperusers.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    categories:
    - zookeeper
    kind: ZookeeperUser
    listKind: ZookeeperUserList
    plural: zookeeperusers
    shortNames:
    - zkuser
    singular: zookeeperuser
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .spec.type
      name: Type
      type: string
    - jsonPath: .status.secretName
      name: Secret
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.identity
      name: Identity
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: A user with which an application authenticates to a ZooKeeper
          ensemble. The operator writes the credentials to a Secret.
        properties:
          spec:
            description: The desired state.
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
                    description: 'Namespace of the ZookeeperCluster. A ZookeeperBackup
                      or ZookeeperBackupSchedule must be in the same namespace as
                      the ZookeeperCluster. A ZookeeperUser or ZookeeperZnode may
                      be in any namespace that the ZookeeperCluster lists in spec.applications.namespaces.
                      Default: the namespace of this resource.'
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              login:
                description: 'Login of a Sasl user; with Kerberos, its principal,
                  which is required. Only a user in the namespace of the ZookeeperCluster
                  can set it. After a change, the previous login stays valid for one
                  day. Default: <name>.<namespace>.'
                maxLength: 180
                type: string
              passwordSecretName:
                description: Name of a Secret whose key password has the DIGEST-MD5
                  password of a Sasl user. A change of that Secret rotates the password.
                  If unset, the operator generates the password.
                maxLength: 253
                type: string
              type:
                description: 'How the user authenticates. Certificate: with a client
                  certificate (mTLS); requires spec.tls in the ZookeeperCluster. Password:
                  with a user name and password, which are sent in plaintext unless
                  the client uses TLS; not allowed if the ZookeeperCluster has tls.clients:
                  Required. Sasl: with DIGEST-MD5 or Kerberos; requires spec.sasl
                  in the ZookeeperCluster. After a change, the previous credentials
                  stay valid for one day.'
                enum:
                - Certificate
                - Password
                - Sasl
                type: string
              whenDeleted:
                description: 'What happens to the credentials when you delete this
                  resource or its namespace, or change clusterRef. Revoke: the operator
                  revokes all of them. Keep: they keep their access, except for a
                  DIGEST-MD5 password. Deleting the CRD or the ZookeeperCluster revokes
                  nothing. Default: Revoke.'
                enum:
                - Keep
                - Revoke
                type: string
            required:
            - clusterRef
            - type
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state. Only the operator writes it.
            properties:
              binding:
                description: Reference to the same Secret, for tools that implement
                  the Service Binding specification.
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
                      format: date-time
                      type: string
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
                      description: True, False or Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: Type of the condition, for example Ready.
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              identity:
                description: 'Identity of the user in ACLs: scheme and ID. For a Password
                  user, the password hash is omitted.'
                type: string
              notAfter:
                description: When the client certificate in the Secret expires (RFC
                  3339). Absent for a Password user.
                type: string
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              secretName:
                description: Name of the Secret with the credentials and connection
                  settings for the application.
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 63 characters, because it is
            used as a label value; choose a shorter name'
          rule: self.metadata.name.size()<=63
    served: true
    storage: true
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .spec.type
      name: Type
      type: string
    - jsonPath: .status.secretName
      name: Secret
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.identity
      name: Identity
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    deprecated: true
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A user with which an application authenticates to a ZooKeeper
          ensemble. The operator writes the credentials to a Secret. This version
          has the same fields as v1beta1; see that version for their descriptions.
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
            default:
              observedGeneration: -1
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
                      format: date-time
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              identity:
                type: string
              notAfter:
                type: string
              observedGeneration:
                type: integer
              secretName:
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 63 characters, because it is
            used as a label value; choose a shorter name'
          rule: self.metadata.name.size()<=63
    served: true
    storage: false
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeperznodes.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    categories:
    - zookeeper
    kind: ZookeeperZnode
    listKind: ZookeeperZnodeList
    plural: zookeeperznodes
    shortNames:
    - zkznode
    singular: zookeeperznode
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .status.path
      name: Path
      type: string
    - jsonPath: .spec.owner
      name: Owner
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Protected")].status
      name: Protected
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: A znode for an application in a ZooKeeper ensemble, with its
          ACL and quota.
        properties:
          spec:
            description: The desired state.
            properties:
              access:
                description: 'ACL permissions of users other than the owner. Requires
                  an owner. Default: none.'
                items:
                  properties:
                    permissions:
                      description: 'ACL permissions of the user: any of Read, Write,
                        Create, Delete and Admin. Default: Read.'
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
                      description: Name of a ZookeeperUser. Use namespace/name for
                        a user in a different namespace that the ensemble allows.
                      maxLength: 127
                      minLength: 1
                      type: string
                  required:
                  - user
                  type: object
                maxItems: 100
                type: array
              adopt:
                description: 'If true, the resource takes over a path that already
                  exists, and keeps its data. Default: false.'
                type: boolean
              clusterRef:
                description: The ZookeeperCluster that stores the znode. Cannot be
                  changed after creation.
                properties:
                  name:
                    description: Name of the ZookeeperCluster.
                    maxLength: 63
                    minLength: 1
                    type: string
                  namespace:
                    description: 'Namespace of the ZookeeperCluster. A ZookeeperBackup
                      or ZookeeperBackupSchedule must be in the same namespace as
                      the ZookeeperCluster. A ZookeeperUser or ZookeeperZnode may
                      be in any namespace that the ZookeeperCluster lists in spec.applications.namespaces.
                      Default: the namespace of this resource.'
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: 'clusterRef: cannot change, because the data would stay
                    in the old ensemble; create a new ZookeeperZnode instead'
                  rule: self.name==oldSelf.name&&has(self.__namespace__)==has(oldSelf.__namespace__)&&(!has(self.__namespace__)||self.__namespace__==oldSelf.__namespace__)
              owner:
                description: Name of the ZookeeperUser that has all ACL permissions
                  on the znode. Use namespace/name for a user in a different namespace
                  that the ensemble allows. If unset, every client has all permissions.
                  A previous owner keeps its permissions until the znode has had a
                  different owner for one day, and its Secret keeps the chroot.
                maxLength: 127
                minLength: 1
                type: string
              path:
                description: 'Path of the znode, for example /kafka. If the ZookeeperCluster
                  is in a different namespace, the path must start with /<namespace>/.
                  Cannot be changed after creation. Default: /<namespace>/<name>.'
                maxLength: 1024
                minLength: 2
                type: string
              protect:
                description: 'Which znodes owner and access apply to. Top: only the
                  znode at spec.path; a client that creates a child znode chooses
                  its ACL. Everything: all znodes in the subtree, whatever ACL they
                  are created with; requires an owner. A change back to Top does not
                  restore the ACLs that the operator has closed. Default: Everything
                  if there is an owner, and the operator has created the path or the
                  path has had Everything before; otherwise Top. See status.protect.'
                enum:
                - Everything
                - Top
                type: string
              quota:
                description: Limits the number of znodes and the size of the data
                  in the subtree.
                properties:
                  bytes:
                    description: 'Maximum total size of the data in the subtree, for
                      example 100Mi. Default: unlimited.'
                    maxLength: 32
                    x-kubernetes-int-or-string: true
                  enforcement:
                    description: 'What happens when the quota is exceeded. Soft: ZooKeeper
                      logs a warning. Hard: ZooKeeper rejects the write; requires
                      enforceQuota: "true" in spec.config of the ZookeeperCluster.
                      Default: Soft.'
                    enum:
                    - Hard
                    - Soft
                    type: string
                  nodes:
                    description: 'Maximum number of znodes in the subtree, including
                      the znode at spec.path. Default: unlimited.'
                    minimum: 1
                    type: integer
                type: object
              retention:
                description: 'What happens to the data when you delete this resource.
                  Retain keeps it. Delete deletes the znode and its whole subtree.
                  Deleting the CRD or the ZookeeperCluster never deletes the data.
                  Deleting the namespace deletes it only if this resource has the
                  annotation zookeeper.quorate.dev/allow-deletion=true. Default: Retain.'
                enum:
                - Delete
                - Retain
                type: string
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: 'path: cannot change, because the data would stay at the old
                path; create a new ZookeeperZnode instead'
              rule: has(self.path)==has(oldSelf.path)&&(!has(self.path)||self.path==oldSelf.path)
            - message: 'access: requires an owner, because without one it keeps no
                client out; set owner, or remove access'
              optionalOldSelf: true
              rule: has(self.owner)||size(self.?access.orValue([]))==0||oldSelf.hasValue()&&has(oldSelf.value().access)&&!has(oldSelf.value().owner)
          status:
            default:
              observedGeneration: -1
            description: The observed state. Only the operator writes it.
            properties:
              conditions:
                description: The conditions Ready, Protected and Stalled (manual action
                  is required).
                items:
                  properties:
                    lastTransitionTime:
                      description: Time when the status last changed (RFC 3339).
                      format: date-time
                      type: string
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
                      description: True, False or Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: Type of the condition, for example Ready.
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              configMapName:
                description: Name of the ConfigMap with the connection settings for
                  clients.
                type: string
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              path:
                description: Path of the znode.
                type: string
              protect:
                description: The value of spec.protect that applies, also if that
                  field is unset.
                enum:
                - Everything
                - Top
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 63 characters, because it is
            used as a label value; choose a shorter name'
          rule: self.metadata.name.size()<=63
    served: true
    storage: true
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      type: string
    - jsonPath: .status.path
      name: Path
      type: string
    - jsonPath: .spec.owner
      name: Owner
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Protected")].status
      name: Protected
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    deprecated: true
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A znode for an application in a ZooKeeper ensemble, with its
          ACL and quota. This version has the same fields as v1beta1; see that version
          for their descriptions.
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
                - message: 'clusterRef: cannot change, because the data would stay
                    in the old ensemble; create a new ZookeeperZnode instead'
                  rule: self.name==oldSelf.name&&has(self.__namespace__)==has(oldSelf.__namespace__)&&(!has(self.__namespace__)||self.__namespace__==oldSelf.__namespace__)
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
            - message: 'path: cannot change, because the data would stay at the old
                path; create a new ZookeeperZnode instead'
              rule: has(self.path)==has(oldSelf.path)&&(!has(self.path)||self.path==oldSelf.path)
            - message: 'access: requires an owner, because without one it keeps no
                client out; set owner, or remove access'
              optionalOldSelf: true
              rule: has(self.owner)||size(self.?access.orValue([]))==0||oldSelf.hasValue()&&has(oldSelf.value().access)&&!has(oldSelf.value().owner)
          status:
            default:
              observedGeneration: -1
            properties:
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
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
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name: must have at most 63 characters, because it is
            used as a label value; choose a shorter name'
          rule: self.metadata.name.size()<=63
    served: true
    storage: false
    subresources:
      status: {}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: quorate
  name: quorate
  namespace: quorate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: quorate
  name: quorate
  namespace: quorate-system
rules:
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperclusters/status
  verbs:
  - patch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperclusters/finalizers
  verbs:
  - update
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperusers
  verbs:
  - list
  - watch
  - patch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperznodes
  verbs:
  - get
  - list
  - watch
  - patch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperbackups
  verbs:
  - list
  - watch
  - create
  - delete
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperbackupschedules
  verbs:
  - list
  - watch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperrestores
  verbs:
  - list
  - watch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperrestores/status
  verbs:
  - patch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperrestores/finalizers
  verbs:
  - update
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperbackups/status
  verbs:
  - patch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperbackupschedules/status
  verbs:
  - patch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperbackups/finalizers
  verbs:
  - update
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperbackupschedules/finalizers
  verbs:
  - update
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperusers/status
  verbs:
  - patch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperznodes/status
  verbs:
  - patch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperusers/finalizers
  verbs:
  - update
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperznodes/finalizers
  verbs:
  - update
- apiGroups:
  - apps
  resources:
  - statefulsets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - services
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - configmaps
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
- apiGroups:
  - ""
  resources:
  - serviceaccounts
  verbs:
  - get
  - list
  - watch
  - create
  - patch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - pods/log
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - pods/eviction
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - resourcequotas
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  verbs:
  - list
  - watch
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - get
  - list
  - create
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: quorate
  name: quorate-lease
  namespace: quorate-system
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resourceNames:
  - quorate
  resources:
  - leases
  verbs:
  - get
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
  name: quorate-admin
rules:
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperclusters/status
  - zookeeperusers/status
  - zookeeperznodes/status
  - zookeeperbackups/status
  - zookeeperbackupschedules/status
  - zookeeperrestores/status
  verbs:
  - patch
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperclusters/finalizers
  - zookeeperusers/finalizers
  - zookeeperznodes/finalizers
  - zookeeperbackups/finalizers
  - zookeeperbackupschedules/finalizers
  - zookeeperrestores/finalizers
  verbs:
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: quorate-edit
rules:
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperclusters
  - zookeeperusers
  - zookeeperznodes
  - zookeeperbackups
  - zookeeperbackupschedules
  - zookeeperrestores
  verbs:
  - create
  - update
  - patch
  - delete
  - deletecollection
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperclusters/scale
  verbs:
  - update
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: quorate-view
rules:
- apiGroups:
  - zookeeper.quorate.dev
  resources:
  - zookeeperclusters
  - zookeeperclusters/status
  - zookeeperclusters/scale
  - zookeeperusers
  - zookeeperusers/status
  - zookeeperznodes
  - zookeeperznodes/status
  - zookeeperbackups
  - zookeeperbackups/status
  - zookeeperbackupschedules
  - zookeeperbackupschedules/status
  - zookeeperrestores
  - zookeeperrestores/status
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: quorate
  name: quorate
  namespace: quorate-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: quorate
subjects:
- kind: ServiceAccount
  name: quorate
  namespace: quorate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: quorate
  name: quorate-lease
  namespace: quorate-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: quorate-lease
subjects:
- kind: ServiceAccount
  name: quorate
  namespace: quorate-system
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: quorate
  name: quorate-metrics
  namespace: quorate-system
spec:
  clusterIP: None
  ports:
  - name: http
    port: 8080
    targetPort: http
  selector:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: quorate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: quorate
  name: quorate
  namespace: quorate-system
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: quorate
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        kubectl.kubernetes.io/default-container: quorate
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/name: quorate
    spec:
      automountServiceAccountToken: true
      containers:
      - env:
        - name: QUORATE_NAMESPACES
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: QUORATE_LEASE_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        image: quorate:0.1.0-SNAPSHOT
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /livez
            port: http
          periodSeconds: 10
          timeoutSeconds: 5
        name: quorate
        ports:
        - containerPort: 8080
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: http
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 50m
            memory: 160Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /livez
            port: http
          periodSeconds: 1
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: quorate
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: operator
            app.kubernetes.io/name: quorate
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: quorate
  name: quorate
  namespace: quorate-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: quorate
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-definition
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - apiextensions.k8s.io
      apiVersions:
      - '*'
      operations:
      - DELETE
      resourceNames:
      - zookeeperclusters.zookeeper.quorate.dev
      - zookeeperusers.zookeeper.quorate.dev
      - zookeeperznodes.zookeeper.quorate.dev
      - zookeeperbackups.zookeeper.quorate.dev
      - zookeeperbackupschedules.zookeeper.quorate.dev
      - zookeeperrestores.zookeeper.quorate.dev
      resources:
      - customresourcedefinitions
      scope: '*'
  validations:
  - expression: oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')
      == 'true'
    messageExpression: '''deleting this CRD deletes every '' + oldObject.spec.names.kind
      + '' in all namespaces; to delete it anyway, first run: kubectl annotate crd
      '' + oldObject.metadata.name + '' --overwrite zookeeper.quorate.dev/allow-deletion=true'''
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-dependents
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '!(request.userInfo.username in [])'
    name: not-exempt
  - expression: '!has(oldObject.metadata.ownerReferences) || !has(request.options.preconditions)
      || !has(request.options.preconditions.uid)'
    name: not-garbage-collected
  - expression: '!(request.resource.resource == ''networkpolicies'' && oldObject.?metadata.?labels[?''app.kubernetes.io/managed-by''].orValue('''')
      == ''quorate'') && !(request.resource.resource == ''zookeeperbackups'' && oldObject.?metadata.?labels[?''zookeeper.quorate.dev/schedule''].hasValue())'
    name: not-created-by-the-operator
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - zookeeper.quorate.dev
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - zookeeperusers
      - zookeeperznodes
      - zookeeperbackupschedules
      - zookeeperbackups
      scope: '*'
    - apiGroups:
      - networking.k8s.io
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - networkpolicies
      scope: '*'
  paramKind:
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
  validations:
  - expression: '!variables.protected || !variables.concerned || variables.inAnotherRelease
      || oldObject.?metadata.?annotations[?''zookeeper.quorate.dev/allow-deletion''].orValue('''')
      == ''true'' || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))'
    messageExpression: 'request.kind.kind + '' '' + oldObject.metadata.name + '' was
      not deleted, because it belongs to the protected ensemble '' + params.metadata.name
      + ''; to delete it, run: kubectl annotate '' + request.resource.resource + ''
      '' + oldObject.metadata.name + '' -n '' + params.metadata.namespace + '' --overwrite
      zookeeper.quorate.dev/allow-deletion=true && kubectl delete '' + request.resource.resource
      + '' '' + oldObject.metadata.name + '' -n '' + params.metadata.namespace'
  variables:
  - expression: params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('')
      != 'Ephemeral' && !has(params.metadata.deletionTimestamp) && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')
      == 'true')
    name: protected
  - expression: oldObject.?spec.?podSelector.?matchLabels.orValue({})
    name: podLabels
  - expression: variables.podLabels[?'zookeeper.quorate.dev/cluster'].orValue('')
      == params.metadata.name || oldObject.?spec.?podSelector.?matchExpressions.orValue([]).exists(term,
      term.key == 'zookeeper.quorate.dev/cluster' && term.operator == 'In' && params.metadata.name
      in term.values) || size(variables.podLabels) > 0 && variables.podLabels.all(key,
      key + '=' + variables.podLabels[key] in ['app.kubernetes.io/name=zookeeper',
      'app.kubernetes.io/managed-by=quorate', 'app.kubernetes.io/component=server'])
    name: selectsMembers
  - expression: 'request.resource.resource == ''networkpolicies'' ? variables.selectsMembers
      : oldObject.spec.clusterRef.name.trim() == params.metadata.name && oldObject.spec.clusterRef.?namespace.orValue(params.metadata.namespace).trim()
      == params.metadata.namespace'
    name: concerned
  - expression: oldObject.?metadata.?annotations[?'meta.helm.sh/release-name'].hasValue()
      && oldObject.metadata.annotations['meta.helm.sh/release-name'] != params.?metadata.?annotations[?'meta.helm.sh/release-name'].orValue('')
    name: inAnotherRelease
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-ensembles
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '!(request.userInfo.username in [])'
    name: not-exempt
  - expression: '!has(oldObject.metadata.ownerReferences) || !has(request.options.preconditions)
      || !has(request.options.preconditions.uid)'
    name: not-garbage-collected
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - zookeeper.quorate.dev
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - zookeeperclusters
      scope: '*'
  validations:
  - expression: '!oldObject.?status.?formed.hasValue() || oldObject.?spec.?storage.?type.orValue('''')
      == ''Ephemeral'' || oldObject.?metadata.?annotations[?''zookeeper.quorate.dev/allow-deletion''].orValue('''')
      == ''true'' || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))'
    messageExpression: '''the ensemble has data and is protected against deletion;
      to delete it, first run: kubectl annotate zkc '' + oldObject.metadata.name +
      '' -n '' + oldObject.metadata.namespace + '' --overwrite zookeeper.quorate.dev/allow-deletion=true'''
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-from-flux-force
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - zookeeper.quorate.dev
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - zookeeperclusters
      - zookeeperusers
      - zookeeperznodes
      scope: '*'
  validations:
  - expression: '!request.userInfo.username.endsWith('':kustomize-controller'') ||
      oldObject.?metadata.?annotations[?''zookeeper.quorate.dev/allow-deletion''].orValue('''')
      == ''true'' || ![oldObject.?metadata.?annotations.orValue({}), oldObject.?metadata.?labels.orValue({})].exists(entries,
      entries[?''kustomize.toolkit.fluxcd.io/prune''].orValue('''').lowerAscii() ==
      ''disabled'')'
    message: 'Flux tried to recreate this resource because an edit was rejected; remove
      force: true to see the error, or allow the deletion with the annotation zookeeper.quorate.dev/allow-deletion=true'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-helm-hooks
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '!(request.userInfo.username in [])'
    name: not-exempt
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
      - key: zookeeper.quorate.dev/deletion-check
        operator: Exists
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - CREATE
      resources:
      - configmaps
      scope: '*'
  paramKind:
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
  validations:
  - expression: '!variables.protected || object.metadata.labels[''zookeeper.quorate.dev/deletion-check'']
      != params.metadata.name'
    messageExpression: '''nothing was deleted, because the ensemble '' + params.metadata.name
      + '' has data and is protected; to delete '' + object.data.resources + '', first
      run: kubectl annotate '' + object.data.resources + '' -n '' + params.metadata.namespace
      + '' --overwrite zookeeper.quorate.dev/allow-deletion=true'''
  variables:
  - expression: params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('')
      != 'Ephemeral' && !has(params.metadata.deletionTimestamp) && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')
      == 'true')
    name: protected
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-helm-releases
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '!(request.userInfo.username in [])'
    name: not-exempt
  - expression: oldObject.?metadata.?labels.?status.orValue('') != 'uninstalling'
    name: starts-uninstalling
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        owner: helm
        status: uninstalling
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - UPDATE
      resources:
      - secrets
      - configmaps
      scope: '*'
  paramKind:
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
  validations:
  - expression: '!variables.protected || params.?metadata.?annotations[?''meta.helm.sh/release-name''].orValue('''')
      != object.metadata.labels.name || params.?metadata.?annotations[?''helm.sh/resource-policy''].orValue('''')
      == ''keep'''
    messageExpression: '''the Helm release cannot be marked as uninstalling, because
      it contains the protected ensemble '' + params.metadata.name'
  variables:
  - expression: params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('')
      != 'Ephemeral' && !has(params.metadata.deletionTimestamp) && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')
      == 'true')
    name: protected
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-migrated
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
      - key: zookeeper.quorate.dev/migrated-to
        operator: Exists
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - UPDATE
      - DELETE
      resources:
      - services
      scope: '*'
    - apiGroups:
      - policy
      apiVersions:
      - '*'
      operations:
      - UPDATE
      - DELETE
      resources:
      - poddisruptionbudgets
      scope: '*'
    - apiGroups:
      - apps
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - statefulsets
      scope: '*'
  validations:
  - expression: request.operation == 'DELETE' || object.spec.?selector.orValue({})
      == oldObject.spec.?selector.orValue({}) || 'zookeeper.quorate.dev/cluster' in
      variables.selector && variables.selector.all(key, key.startsWith('zookeeper.quorate.dev/')
      || key + '=' + variables.selector[key] in ['app.kubernetes.io/name=zookeeper',
      'app.kubernetes.io/managed-by=quorate', 'app.kubernetes.io/component=server'])
    messageExpression: 'request.kind.kind + '' '' + oldObject.metadata.name + '' belongs
      to an ensemble that was migrated to Quorate; remove it from'' + '' the old manifests.
      To change its selector anyway, first run: kubectl label '' + request.resource.resource
      + '' '' + oldObject.metadata.name + '' -n '' + oldObject.metadata.namespace
      + '' zookeeper.quorate.dev/migrated-to-'''
  - expression: request.operation != 'DELETE' || has(request.options.preconditions)
      && has(request.options.preconditions.uid) || request.resource.resource == 'statefulsets'
      && (!('zookeeper.quorate.dev/cluster' in oldObject.metadata.labels) || request.options.?propagationPolicy.orValue('')
      == 'Orphan') || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')
      == 'true' || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))
    messageExpression: 'request.kind.kind + '' '' + oldObject.metadata.name + '' belongs
      to an ensemble that was migrated to Quorate; to delete it'' + '' anyway, first
      run: kubectl annotate '' + request.resource.resource + '' '' + oldObject.metadata.name
      + '' -n '' + oldObject.metadata.namespace + '' --overwrite zookeeper.quorate.dev/allow-deletion=true'''
  variables:
  - expression: 'request.resource.resource == ''services'' ? object.spec.?selector.orValue({})
      : object.spec.?selector.?matchLabels.orValue({})'
    name: selector
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-parts
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '!(request.userInfo.username in [])'
    name: not-exempt
  - expression: request.resource.resource == 'namespaces' || !has(request.options.preconditions)
      || !has(request.options.preconditions.uid)
    name: by-name-alone
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - namespaces
      - persistentvolumeclaims
      scope: '*'
    - apiGroups:
      - apps
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - statefulsets
      scope: '*'
  paramKind:
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
  validations:
  - expression: '!variables.protected || !variables.concerned || variables.harmless
      || oldObject.?metadata.?annotations[?''zookeeper.quorate.dev/allow-deletion''].orValue('''')
      == ''true'' || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))'
    messageExpression: 'request.kind.kind + '' '' + oldObject.metadata.name + '' is
      required by the protected ensemble '' + params.metadata.namespace + ''/'' +
      params.metadata.name + ''; to delete it anyway, first run: kubectl annotate
      '' + request.resource.resource + '' '' + oldObject.metadata.name + '' -n ''
      + params.metadata.namespace + '' --overwrite zookeeper.quorate.dev/allow-deletion=true'''
  variables:
  - expression: params.?status.?formed.hasValue() && params.?spec.?storage.?type.orValue('')
      != 'Ephemeral' && !has(params.metadata.deletionTimestamp) && !(params.?metadata.?annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')
      == 'true')
    name: protected
  - expression: request.resource.resource == 'namespaces' || oldObject.?metadata.?labels[?'zookeeper.quorate.dev/cluster'].orValue('')
      == params.metadata.name
    name: concerned
  - expression: request.resource.resource == 'statefulsets' && request.options.?propagationPolicy.orValue('')
      == 'Orphan' || oldObject.?metadata.?annotations[?'zookeeper.quorate.dev/left'].hasValue()
    name: harmless
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-remote-users
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '!(request.userInfo.username in [])'
    name: not-exempt
  - expression: request.resource.resource == 'namespaces' || oldObject.metadata.name
      == params.metadata.name && (!has(oldObject.metadata.ownerReferences) || !has(request.options.preconditions)
      || !has(request.options.preconditions.uid))
    name: concerned
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - zookeeper.quorate.dev
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - zookeeperusers
      scope: '*'
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - namespaces
      scope: '*'
  paramKind:
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperUser
  validations:
  - expression: '!variables.protected || variables.leftToHelm || has(oldObject.metadata.deletionTimestamp)
      || oldObject.?metadata.?annotations[?''zookeeper.quorate.dev/allow-deletion''].orValue('''')
      == ''true'' || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))'
    messageExpression: '''ZookeeperUser '' + params.metadata.name + '' is protected,
      because it belongs to the ensemble '' + params.spec.clusterRef.namespace + ''/''
      + params.spec.clusterRef.name + ''; to delete '' + request.kind.kind + '' ''
      + oldObject.metadata.name + '', first run: kubectl annotate '' + request.resource.resource
      + '' '' + oldObject.metadata.name + '' -n '' + params.metadata.namespace + ''
      --overwrite zookeeper.quorate.dev/allow-deletion=true'''
  variables:
  - expression: 'request.resource.resource == ''namespaces'' ? params : oldObject'
    name: subject
  - expression: variables.subject.metadata.?annotations.orValue({})
    name: annotations
  - expression: variables.subject.spec.clusterRef.?namespace.orValue(params.metadata.namespace).trim()
      != params.metadata.namespace && !variables.subject.?status.?conditions.orValue([]).exists(condition,
      condition.reason == 'ClusterMissing') && !has(variables.subject.metadata.deletionTimestamp)
      && !(variables.annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')
      == 'true')
    name: protected
  - expression: '''meta.helm.sh/release-namespace'' in variables.annotations && (variables.annotations[''meta.helm.sh/release-namespace'']
      == params.metadata.namespace || request.resource.resource != ''namespaces''
      && ''zookeeper.quorate.dev/deletion-check'' in variables.annotations)'
    name: leftToHelm
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-remote-znodes
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '!(request.userInfo.username in [])'
    name: not-exempt
  - expression: request.resource.resource == 'namespaces' || oldObject.metadata.name
      == params.metadata.name && (!has(oldObject.metadata.ownerReferences) || !has(request.options.preconditions)
      || !has(request.options.preconditions.uid))
    name: concerned
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - zookeeper.quorate.dev
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - zookeeperznodes
      scope: '*'
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - namespaces
      scope: '*'
  paramKind:
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperZnode
  validations:
  - expression: '!variables.protected || variables.leftToHelm || has(oldObject.metadata.deletionTimestamp)
      || oldObject.?metadata.?annotations[?''zookeeper.quorate.dev/allow-deletion''].orValue('''')
      == ''true'' || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))'
    messageExpression: '''ZookeeperZnode '' + params.metadata.name + '' is protected,
      because it belongs to the ensemble '' + params.spec.clusterRef.namespace + ''/''
      + params.spec.clusterRef.name + ''; to delete '' + request.kind.kind + '' ''
      + oldObject.metadata.name + '', first run: kubectl annotate '' + request.resource.resource
      + '' '' + oldObject.metadata.name + '' -n '' + params.metadata.namespace + ''
      --overwrite zookeeper.quorate.dev/allow-deletion=true'''
  variables:
  - expression: 'request.resource.resource == ''namespaces'' ? params : oldObject'
    name: subject
  - expression: variables.subject.metadata.?annotations.orValue({})
    name: annotations
  - expression: variables.subject.spec.clusterRef.?namespace.orValue(params.metadata.namespace).trim()
      != params.metadata.namespace && !variables.subject.?status.?conditions.orValue([]).exists(condition,
      condition.reason == 'ClusterMissing') && !has(variables.subject.metadata.deletionTimestamp)
      && !(variables.annotations[?'zookeeper.quorate.dev/allow-deletion'].orValue('')
      == 'true')
    name: protected
  - expression: '''meta.helm.sh/release-namespace'' in variables.annotations && (variables.annotations[''meta.helm.sh/release-namespace'']
      == params.metadata.namespace || request.resource.resource != ''namespaces''
      && ''zookeeper.quorate.dev/deletion-check'' in variables.annotations)'
    name: leftToHelm
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-retained-pvcs
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - zookeeper.quorate.dev
      apiVersions:
      - '*'
      operations:
      - DELETE
      resources:
      - zookeeperclusters
      scope: '*'
  validations:
  - expression: 'oldObject.?status.?deletesPvcsOf.orValue([]).all(role, (role == ''observer''
      ? variables.observers : variables.voters) == ''Delete'') || request.options.?propagationPolicy.orValue('''')
      == ''Orphan'' || has(oldObject.metadata.deletionTimestamp) || (namespaceObject
      != null && has(namespaceObject.metadata.deletionTimestamp))'
    messageExpression: '''whenDeleted: Retain is not in effect yet, so this would
      delete PVCs; try again when the operator has applied it.'' + '' To delete only
      the resource, and keep its PVCs and running members, run: kubectl delete zkc
      '' + oldObject.metadata.name + '' -n '' + oldObject.metadata.namespace + ''
      --cascade=orphan'''
  variables:
  - expression: oldObject.?spec.?storage.?retention.?whenDeleted.orValue('Retain')
    name: voters
  - expression: oldObject.?spec.?observers.?storage.?retention.?whenDeleted.orValue(variables.voters)
    name: observers
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-definition
spec:
  policyName: zookeeper-protect-definition
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-dependents
spec:
  paramRef:
    parameterNotFoundAction: Allow
    selector: {}
  policyName: zookeeper-protect-dependents
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-dependents-helm-warning
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        app.kubernetes.io/managed-by: Helm
  paramRef:
    parameterNotFoundAction: Allow
    selector: {}
  policyName: zookeeper-protect-dependents
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-ensembles
spec:
  policyName: zookeeper-protect-ensembles
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-ensembles-helm-warning
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        app.kubernetes.io/managed-by: Helm
  policyName: zookeeper-protect-ensembles
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-from-flux-force
spec:
  policyName: zookeeper-protect-from-flux-force
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-helm-hooks
spec:
  paramRef:
    parameterNotFoundAction: Allow
    selector: {}
  policyName: zookeeper-protect-helm-hooks
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-helm-releases
spec:
  paramRef:
    parameterNotFoundAction: Allow
    selector: {}
  policyName: zookeeper-protect-helm-releases
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-migrated
spec:
  policyName: zookeeper-protect-migrated
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-parts
spec:
  paramRef:
    parameterNotFoundAction: Allow
    selector: {}
  policyName: zookeeper-protect-parts
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-remote-users
spec:
  paramRef:
    parameterNotFoundAction: Allow
    selector: {}
  policyName: zookeeper-protect-remote-users
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-remote-users-helm-warning
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        app.kubernetes.io/managed-by: Helm
  paramRef:
    parameterNotFoundAction: Allow
    selector: {}
  policyName: zookeeper-protect-remote-users
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-remote-znodes
spec:
  paramRef:
    parameterNotFoundAction: Allow
    selector: {}
  policyName: zookeeper-protect-remote-znodes
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-remote-znodes-helm-warning
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        app.kubernetes.io/managed-by: Helm
  paramRef:
    parameterNotFoundAction: Allow
    selector: {}
  policyName: zookeeper-protect-remote-znodes
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-retained-pvcs
spec:
  policyName: zookeeper-protect-retained-pvcs
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zookeeper-protect-retained-pvcs-helm-warning
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        app.kubernetes.io/managed-by: Helm
  policyName: zookeeper-protect-retained-pvcs
  validationActions:
  - Warn
