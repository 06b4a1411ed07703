# Generated from dev.quorate.api and the tables of dev.quorate.validation. To refresh it:
# ./mvnw -q test -Dtest=CrdFilesTest -Dquorate.refresh=true -Dcheckstyle.skip
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperbackupschedules.zookeeper.quorate.dev
spec:
  group: zookeeper.quorate.dev
  names:
    kind: ZookeeperBackupSchedule
    plural: zookeeperbackupschedules
    shortNames:
    - zkschedule
    singular: zookeeperbackupschedule
    categories:
    - zookeeper
    listKind: ZookeeperBackupScheduleList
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
              continuous:
                description: "true: one more pod follows the ensemble and stores every transaction within seconds, so that a restore can stop at any moment. Default: false."
                type: boolean
              keep:
                description: "Which backups of this schedule stay; one is deleted when neither number keeps it, and never the newest."
                properties:
                  days:
                    description: "All that are younger than so many days. Default: 30."
                    maximum: 3650
                    minimum: 0
                    type: integer
                  last:
                    description: "So many of the newest. Default: 7."
                    maximum: 1000
                    minimum: 1
                    type: integer
                type: object
              logPods:
                description: "With continuous, how many pods store transactions. With 2, a lost node leaves no gap, for the memory of one more member. Default: 1."
                maximum: 2
                minimum: 1
                type: integer
              schedule:
                description: "When one is made, as five fields of cron: minute, hour, day of the month, month, day of the week; for example 0 1 * * * for every night at one. @daily and the other names that Kubernetes knows are fine. At most every ten minutes."
                maxLength: 100
                type: string
                x-kubernetes-validations:
                - message: "schedule: not five fields of cron; write for example 0 1 * * * for every night at one"
                  rule: "self.matches(r'^\\s*(@[A-Za-z]+|\\S+(\\s+\\S+){4})\\s*$')"
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){0}(\\b0*([0-5]?\\d)\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the minute is not 0 to 59; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){1}(\\b0*(1?\\d|2[0-3])\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the hour is not 0 to 23; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){2}(\\b0*([1-9]|[12]\\d|3[01])\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the day of the month is not 1 to 31; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){3}(\\b0*([1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the month is not 1 to 12 or JAN to DEC; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){4}(\\b0*([0-7]|sun|mon|tue|wed|thu|fri|sat)\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the day of the week is not 0 to 7 or SUN to SAT; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
              storage:
                description: Where the backups are kept.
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
              suspend:
                description: "true: no more backups are made. Default: false."
                type: boolean
              timeZone:
                description: "Zone in which the schedule is read, by its name in the time zone database, for example Europe/Berlin. Default: UTC."
                maxLength: 64
                type: string
            required:
            - clusterRef
            - schedule
            - storage
            type: object
            description: What is asked for.
          status:
            properties:
              conditions:
                description: "Ready; LogStored with continuous: true; Stalled while nothing comes without an edit."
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
              lastBackup:
                description: The newest good ZookeeperBackup.
                type: string
              lastTaken:
                description: When that was taken.
                type: string
              next:
                description: When the next one is due.
                type: string
              observedGeneration:
                description: metadata.generation of the specification that this status is about.
                type: integer
            type: object
            description: "What has become of it; written by the operator only."
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: has more than 50 characters, and backups are named after it; choose a shorter one"
          rule: "self.metadata.name.size()<=50"
        description: "Backups of an ensemble that are made again and again, and how long they stay."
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
    - name: Schedule
      type: string
      jsonPath: .spec.schedule
    - name: Last
      type: string
      jsonPath: .status.lastTaken
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Next
      type: string
      jsonPath: .status.next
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
                - message: "schedule: not five fields of cron; write for example 0 1 * * * for every night at one"
                  rule: "self.matches(r'^\\s*(@[A-Za-z]+|\\S+(\\s+\\S+){4})\\s*$')"
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){0}(\\b0*([0-5]?\\d)\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the minute is not 0 to 59; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){1}(\\b0*(1?\\d|2[0-3])\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the hour is not 0 to 23; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){2}(\\b0*([1-9]|[12]\\d|3[01])\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the day of the month is not 1 to 31; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){3}(\\b0*([1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the month is not 1 to 12 or JAN to DEC; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
                - rule: "self in[?oldSelf]||!self.matches(r'^\\s*\\S+(\\s+\\S+){4}\\s*$')||self.matches(r'(?i)^\\s*(\\S+\\s+){4}(\\b0*([0-7]|sun|mon|tue|wed|thu|fri|sat)\\b|/[+]?\\d+|[*?,+-])+(\\s|$)')"
                  message: "schedule: the day of the week is not 0 to 7 or SUN to SAT; write for example 0 1 * * * for every night at one"
                  optionalOldSelf: true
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
              lastBackup:
                type: string
              lastTaken:
                type: string
              next:
                type: string
              observedGeneration:
                type: integer
            type: object
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: has more than 50 characters, and backups are named after it; choose a shorter one"
          rule: "self.metadata.name.size()<=50"
        required:
        - spec
        description: "Backups of an ensemble that are made again and again, and how long they stay. The same fields as in v1beta1, which describes them."
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: .spec.clusterRef.name
    - name: Schedule
      type: string
      jsonPath: .spec.schedule
    - name: Last
      type: string
      jsonPath: .status.lastTaken
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Next
      type: string
      jsonPath: .status.next
      priority: 1
    - name: Message
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      priority: 1
