# Generated from dev.quorate.api and the tables of dev.quorate.validation. To refresh it:
# ./mvnw -q test -Dtest=CrdFilesTest -Dquorate.refresh=true -Dcheckstyle.skip
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperclusters.zookeeper.quorate.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: zookeeper.quorate.dev
  names:
    kind: ZookeeperCluster
    plural: zookeeperclusters
    shortNames:
    - zk
    - zkc
    singular: zookeepercluster
    categories:
    - zookeeper
    listKind: ZookeeperClusterList
  scope: Namespaced
  versions:
  - name: v1beta1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              adopt:
                description: "Takes over a running ensemble of the same name in place, with its volumes. Keep this object after the adoption, because the names of the members depend on it."
                properties:
                  from:
                    description: "What manages the existing ensemble. PravegaOperator: the pravega or adobe ZooKeeper operator. StatefulSet: a Helm chart or plain manifests. PravegaResource: the operator sets this when it serves pravega's ZookeeperCluster; a missing ensemble is created. A change to or from StatefulSet restarts the voters. Changing this field is not safe after members have started."
                    enum:
                    - PravegaOperator
                    - PravegaResource
                    - StatefulSet
                    type: string
                  logins:
                    description: "The DIGEST-MD5 logins of the previous servers. The adoption waits until a ZookeeperUser provides each of them. Default: none. Changing this field does not restart members."
                    items:
                      type: string
                    maxItems: 200
                    type: array
                  members:
                    description: "Keeps the members compatible with previous servers that use TLS or SASL, so that you can roll back. Requires spec.tls. When you remove this object, the members switch to the operator's certificates in up to five rolling restarts. Changing its fields does not restart members."
                    properties:
                      saslSecretName:
                        description: "Name of a Secret with the DIGEST-MD5 login that the previous servers send to each other: username and password. Default: they do not use SASL with each other."
                        maxLength: 253
                        type: string
                      tlsSecretName:
                        description: "Name of a Secret with the certificate that the previous servers present to each other: tls.crt, tls.key and ca.crt as PEM. Default: they do not use TLS with each other."
                        maxLength: 253
                        type: string
                    type: object
                  services:
                    description: "Names of existing Services that clients use. The operator routes them to the members. A Service that you remove from this list still routes to them, and is deleted with the ensemble. Default: none. Changing this field takes effect without a restart."
                    items:
                      type: string
                    maxItems: 10
                    type: array
                  subPath:
                    description: "Directory on each data volume that contains myid and version-2, for example data. Default: the root of the volume. Changing this field causes a rolling restart."
                    maxLength: 128
                    type: string
                  tlsClientPort:
                    description: "The TLS port of the previous servers. Members also accept TLS on this port, and spec.tls.certificate need not cover the operator's host names. Default: none. Changing this field causes a rolling restart."
                    maximum: 65535
                    minimum: 1024
                    type: integer
                required:
                - from
                type: object
              applications:
                description: Allows ZookeeperUsers and ZookeeperZnodes from other namespaces. Changing its fields takes effect without a restart.
                properties:
                  namespaces:
                    description: "Other namespaces whose ZookeeperUsers and ZookeeperZnodes may refer to this ensemble, or \"*\" for all. Each namespace gets its znodes under /<namespace>. If networkPolicy.clients is unset, the NetworkPolicy also admits their pods. Default: none."
                    items:
                      type: string
                      maxLength: 63
                    maxItems: 1000
                    type: array
                    x-kubernetes-validations:
                    - message: "applications.namespaces: invalid namespace name; use lowercase letters, digits and dashes, or \"*\" for all namespaces"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.all(n,n=='*'||n.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))"
                type: object
              clientService:
                description: "Settings of the Service <name>-client, to which clients connect on port 2181. Changing its fields takes effect without a restart."
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                      maxLength: 4096
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    description: "Annotations of the client Service. Default: none."
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                  externalTrafficPolicy:
                    description: "Traffic policy of all NodePort and LoadBalancer Services: Cluster or Local. Local preserves client IP addresses, but only nodes that run a member accept traffic. Default: Cluster."
                    enum:
                    - Cluster
                    - Local
                    type: string
                  labels:
                    additionalProperties:
                      type: string
                      maxLength: 63
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    description: "Additional labels of the client Service. Default: none."
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "invalid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit"
                      rule: "self.all(k,self[k].matches(r'^([^\\W_]([-\\w.]{0,61}[^\\W_])?)?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                  loadBalancerSourceRanges:
                    description: "CIDR ranges that may connect through the load balancers, for example 203.0.113.0/24, if your provider supports this. If unset, all addresses may connect."
                    items:
                      type: string
                      maxLength: 63
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: "clientService.loadBalancerSourceRanges: invalid CIDR range; use a value such as 203.0.113.0/24"
                      rule: "self.all(r,r.matches('^[0-9a-fA-F.:]{2,45}/[0-9]{1,3}$'))"
                  perMember:
                    description: "Creates one Service <name>-outside-<number> per voter, for clients outside the Kubernetes cluster. If unset, there are no such Services."
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: "Annotations of the per-member Services. {member} is replaced by the pod name. Default: none."
                        maxProperties: 50
                        type: object
                      host:
                        description: "Host name or IP address that is published to clients and added to the certificate. {member} is replaced by the pod name, as in {member}.example.com. Default: the address of the load balancer."
                        maxLength: 200
                        type: string
                      type:
                        description: "Type of the per-member Services: LoadBalancer or NodePort. NodePort requires host."
                        enum:
                        - ClusterIP
                        - LoadBalancer
                        - NodePort
                        type: string
                    required:
                    - type
                    type: object
                    x-kubernetes-validations:
                    - message: "clientService.perMember: not reachable by external clients; set type: LoadBalancer, or type: NodePort with a host"
                      rule: "self.type=='LoadBalancer'||self.type=='NodePort'&&has(self.host)"
                  trafficDistribution:
                    description: "Routes new connections of the client Service to a nearby member: PreferClose or PreferSameZone for the client's zone, or PreferSameNode. PreferClose requires Kubernetes 1.31, and the others 1.34. If unset, connections go to any member."
                    enum:
                    - PreferClose
                    - PreferSameNode
                    - PreferSameZone
                    type: string
                  type:
                    description: "Type of the client Service: ClusterIP, NodePort or LoadBalancer. Default: ClusterIP."
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - NodePort
                    type: string
                type: object
                x-kubernetes-validations:
                - message: "clientService.loadBalancerSourceRanges: requires a load balancer; set type: LoadBalancer, or use networkPolicy.clients"
                  rule: "!has(self.loadBalancerSourceRanges)||size(self.loadBalancerSourceRanges)==0||has(self.type)&&self.type=='LoadBalancer'||has(self.perMember)&&self.perMember.type=='LoadBalancer'"
              commonMetadata:
                description: "Labels and annotations of every object that the operator creates for this ensemble, including pods and PVCs. More specific fields, such as pod.labels, win. Changing its fields causes a rolling restart."
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                      maxLength: 4096
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    description: "Annotations of all objects. Default: none. Changing this field causes a rolling restart."
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                  labels:
                    additionalProperties:
                      type: string
                      maxLength: 63
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    description: "Labels of all objects. Default: none. Changing this field causes a rolling restart."
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "invalid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit"
                      rule: "self.all(k,self[k].matches(r'^([^\\W_]([-\\w.]{0,61}[^\\W_])?)?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                type: object
              config:
                description: "ZooKeeper settings (zoo.cfg), for example tickTime: 2000. Quotes are optional. Keys that the operator manages or that put data at risk are rejected. Unknown keys are reported and ignored. See docs/reference/zoo-cfg.md. Default: none. Changing this field causes a rolling restart."
                maxProperties: 100
                type: object
                x-kubernetes-preserve-unknown-fields: true
              diagnosis:
                description: "Thresholds of the diagnostic rules, and the performance probe. Changing its fields does not restart members."
                properties:
                  performanceProbe:
                    description: A probe that sends client requests to each member to measure latency and availability.
                    properties:
                      enabled:
                        description: "If true, the operator measures the latency and availability of each member. Per member, this uses one session, plus two writes, a sync and a read per interval. Default: false."
                        type: boolean
                      intervalSeconds:
                        description: "Seconds between two measurements, 5 to 3600. Default: 10."
                        maximum: 3600
                        minimum: 5
                        type: integer
                    type: object
                  thresholds:
                    additionalProperties:
                      type: number
                    description: "Overrides the thresholds of diagnostic rules, by rule name. For example, SlowLogDisk: 50 reports an average fsync time above 50 ms. See docs/reference/diagnostic-rules.md. Default: the operator's thresholds."
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "diagnosis.thresholds: a key is not a rule with a threshold; use a rule from docs/reference/diagnostic-rules.md, such as SlowLogDisk"
                      rule: "self.all(k,k in['DiskFilling','FileDescriptors','HeapPressure','ProcessorLimit','ZxidRollOver','AuthFailures','ConnectionChurn','ConnectionImbalance','ConnectionLimit','ContainerRestarted','DataDivergence','DataTooLarge','EphemeralSurge','HeapFilling','LaggingMember','LeaderFlapping','LongPauses','OversizeData','PendingSyncs','ProbeSlow','QuotaNearlyUsed','RequestQueue','SaslLoginFailures','SessionsExpiring','SlowElection','SlowLogDisk','SlowReads','SlowSnapshots','SlowSync','SlowWrites','SyncLoops','ThrottlingActive','TooManyNodes','TooManyWatches','UnrecoverableError','WatchStorm'])"
                    - message: "diagnosis.thresholds: values must not be negative, and percentages must be below 100, for example DiskFilling: 80"
                      rule: "self.all(k,self[k]>=0.0&&(self[k]<100.0||!(k in['DiskFilling','FileDescriptors','HeapPressure','ProcessorLimit','ZxidRollOver'])))"
                type: object
              firstServerId:
                description: "Server ID (myid) of the first voter, 0 to 91, for an adopted or migrated ensemble. Server IDs are permanent, so keep this value. Default: 1. Changing this field is not safe after members have started."
                maximum: 91
                minimum: 0
                type: integer
              image:
                description: "Container image of the members, with a tag or digest. It must contain the ZooKeeper version in spec.version, its zkServer.sh, bash and standard shell tools. Default: docker.io/library/zookeeper:<version>. Changing this field causes a rolling restart."
                maxLength: 512
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: "image: invalid image reference; use a lowercase name without a protocol, such as docker.io/library/zookeeper:3.9.7"
                  optionalOldSelf: true
                  rule: "self in[?oldSelf]||self.matches(r'^([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*(:[0-9]{1,5})?/)?[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*(/[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@[A-Za-z0-9_.+-]+:[0-9A-Fa-f]{32,})?$')"
              jvm:
                description: "Heap size and options of the members' Java virtual machine (JVM). Changing its fields causes a rolling restart."
                properties:
                  heap:
                    description: "JVM heap size (-Xms and -Xmx), for example 512Mi. Must be less than the memory limit. Default: 60% of the memory limit. Changing this field causes a rolling restart."
                    maxLength: 20
                    x-kubernetes-validations:
                    - message: "must be a quantity from 48Mi to 1Ti, for example 512Mi; omit it to use 60% of the memory limit"
                      reason: FieldValueForbidden
                      rule: "type(self)in[int]?self>=50331648&&self<=1099511627776:isQuantity(self)&&quantity(self).compareTo(quantity('48Mi'))>=0&&quantity(self).compareTo(quantity('1Ti'))<=0"
                    x-kubernetes-int-or-string: true
                  options:
                    description: "Additional JVM options, one per entry, for example -XX:+UseG1GC. Set the heap size in jvm.heap, and ZooKeeper properties in spec.config. Default: none. Changing this field causes a rolling restart."
                    items:
                      type: string
                      maxLength: 512
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: "jvm.options: invalid JVM option; use one option per entry, without spaces, quotes or shell characters"
                      rule: "self.all(o,o.matches(r'^(-X[a-z]|-XX:|-D|-javaagent:|-agentlib:|-agentpath:|-verbose|-ea|-da|-server|--add-(opens|exports|modules|reads)=|--enable-).*$')&&o.matches(r'^[A-Za-z0-9_.,:=/+%@~^*-]+$'))"
                    - message: "jvm.options: heap options are not allowed; set jvm.heap instead"
                      rule: "self.all(o,!o.matches(r'^-XX:.*RAM.*$'))"
                    - message: "jvm.options: an option overrides one that the operator sets; remove the option for file.encoding, java.security.properties, logback.configurationFile, OnOutOfMemoryError, Flags or VMOptionsFile"
                      rule: "self.all(o,o.matches(r'^(-Dfile.encoding=(?i:UTF-?8)|-Djava.security.properties=/quorate/config/java.security)$')||!o.matches(r'^(-Djava\\.security\\.properties=.*|-Dlogback\\.configurationFile=.*|-Dfile\\.encoding=.*|-XX:-ExitOnOutOfMemoryError|-XX:OnOutOfMemoryError=.*|-XX:Flags=.*|-XX:VMOptionsFile=.*)$'))"
                type: object
              logging:
                description: "Level and format of the members' logs, which go to standard output. Changing its fields causes a rolling restart."
                properties:
                  format:
                    description: "Log format: Text, or JSON with one object per line. Default: Text. Changing this field causes a rolling restart."
                    enum:
                    - JSON
                    - Text
                    type: string
                  level:
                    description: "Log level of the members: TRACE, DEBUG, INFO, WARN, ERROR or OFF. Default: INFO. Changing this field causes a rolling restart."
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
                    description: "Log levels of individual loggers, for example org.apache.zookeeper.server.quorum: DEBUG. Default: none. Changing this field causes a rolling restart."
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "logging.loggers: invalid logger name; use only letters, digits and . _ $, for example org.apache.zookeeper.server.quorum"
                      rule: "self.all(k,k.matches('^[A-Za-z0-9_.$]{1,200}$'))"
                type: object
              memberTls:
                description: "Whether members use mutual TLS (mTLS) with each other. If false, any pod that reaches ports 2888 and 3888 can read and change all data, so restrict them, for example with a service mesh. A change causes three rolling restarts. Default: true. Changing this field causes a rolling restart."
                type: boolean
              migrateFrom:
                description: "Migrates the data and client sessions of an external (source) ensemble to this one. It has no effect once no source server is a voter. Changing its fields adds or removes members, one at a time."
                properties:
                  servers:
                    description: "Server lines from the configuration of the source ensemble, for example server.1=host:2888:3888;2181. The last server in this list leaves first. Changing this field adds or removes members, one at a time."
                    items:
                      type: string
                    maxItems: 9
                    type: array
                  until:
                    description: "How far the migration proceeds. Following: the members replicate the source ensemble without a vote (use it to roll back, too). Moved: the members replace the source servers as voters, one at a time. Default: Following. Changing this field adds or removes members, one at a time."
                    enum:
                    - Following
                    - Moved
                    type: string
                required:
                - servers
                type: object
              networkPolicy:
                description: "Creates a NetworkPolicy that restricts access to the members. Members and the operator's namespace always have access. List at least one peer. Access is not restricted while external servers are part of the ensemble. Changing its fields takes effect without a restart."
                properties:
                  clients:
                    description: "NetworkPolicy peers that may connect as clients, for example podSelector: {matchLabels: {app: kafka}}. Default: all pods in this namespace and in spec.applications.namespaces."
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
                    description: "Additional NetworkPolicy peers for traffic between members. If kube-proxy masquerades all Service traffic, list the node addresses, for example ipBlock: {cidr: 10.0.0.0/16}. Default: none."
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
                    description: "NetworkPolicy peers that may scrape the members' metrics on port 7000. Default: none."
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
                - message: "lists no peers, so it would restrict nothing; set clients, for example to [{podSelector: {}}] for this namespace, or remove networkPolicy"
                  optionalOldSelf: true
                  rule: "size(self.?clients.orValue([]))+size(self.?monitoring.orValue([]))+size(self.?members.orValue([]))>0||self in[?oldSelf]"
              observers:
                description: Observers are members that do not vote. They add read capacity without slowing down writes.
                properties:
                  pod:
                    description: "Pod settings of the observers. Replaces all of spec.pod for them. Default: spec.pod. Changing its fields causes a rolling restart of the observers."
                    properties:
                      affinity:
                        description: See spec.pod.affinity. Changing this field causes a rolling restart of the observers.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      annotations:
                        additionalProperties:
                          type: string
                          maxLength: 4096
                          anyOf:
                          - enum:
                            - "a string; put numbers and booleans in quotes"
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                        description: See spec.pod.annotations. Changing this field causes a rolling restart of the observers.
                        maxProperties: 50
                        type: object
                      imagePullSecrets:
                        description: See spec.pod.imagePullSecrets. Changing this field causes a rolling restart of the observers.
                        items:
                          properties:
                            name:
                              type: string
                          type: object
                        maxItems: 20
                        type: array
                      labels:
                        additionalProperties:
                          type: string
                          maxLength: 63
                          anyOf:
                          - enum:
                            - "a string; put numbers and booleans in quotes"
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                        description: See spec.pod.labels. Changing this field causes a rolling restart of the observers.
                        maxProperties: 50
                        type: object
                      nodeSelector:
                        additionalProperties:
                          type: string
                          maxLength: 63
                          anyOf:
                          - enum:
                            - "a string; put numbers and booleans in quotes"
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                        description: See spec.pod.nodeSelector. Changing this field causes a rolling restart of the observers.
                        maxProperties: 50
                        type: object
                      priorityClassName:
                        description: See spec.pod.priorityClassName. Changing this field causes a rolling restart of the observers.
                        maxLength: 253
                        type: string
                      resources:
                        description: See spec.pod.resources. Changing this field causes a rolling restart of the observers.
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
                        description: See spec.pod.securityContext. Changing this field causes a rolling restart of the observers.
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
                        description: See spec.pod.serviceAccountName. Changing this field causes a rolling restart of the observers.
                        maxLength: 253
                        type: string
                      template:
                        description: See spec.pod.template. Changing this field causes a rolling restart of the observers.
                        x-kubernetes-preserve-unknown-fields: true
                        type: object
                      terminationGracePeriodSeconds:
                        description: See spec.pod.terminationGracePeriodSeconds. Changing this field causes a rolling restart of the observers.
                        maximum: 3600
                        minimum: 10
                        type: integer
                      tolerations:
                        description: See spec.pod.tolerations. Changing this field causes a rolling restart of the observers.
                        items:
                          properties:
                            effect:
                              type: string
                              maxLength: 63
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
                        description: See spec.pod.topologySpreadConstraints. Changing this field causes a rolling restart of the observers.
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
                    description: "Number of observers, 0 to 100. When you remove the last observers, their StatefulSet, their Service and retained PVCs stay. Default: 0. Changing this field adds or removes members, one at a time."
                    maximum: 100
                    minimum: 0
                    type: integer
                  storage:
                    description: "Storage of the observers. Replaces all of spec.storage for them, but inherits retention if you omit it. Default: spec.storage."
                    properties:
                      acknowledgeDataLoss:
                        description: See spec.storage.acknowledgeDataLoss. Changing this field does not restart members.
                        type: boolean
                      data:
                        description: See spec.storage.data.
                        properties:
                          annotations:
                            additionalProperties:
                              type: string
                            description: See spec.storage.data.annotations. Changing this field updates the PVCs without a restart.
                            maxProperties: 50
                            type: object
                          labels:
                            additionalProperties:
                              type: string
                            description: See spec.storage.data.labels. Changing this field updates the PVCs without a restart.
                            maxProperties: 50
                            type: object
                          maxSize:
                            description: See spec.storage.data.maxSize. Changing this field does not restart members.
                            maxLength: 20
                            type: string
                          size:
                            description: "See spec.storage.data.size. Changing this field expands the volumes one at a time, while members run."
                            maxLength: 20
                            x-kubernetes-validations:
                            - message: "must be a quantity of at least 256Mi to hold transaction logs and snapshots, for example 10Gi"
                              reason: FieldValueForbidden
                              rule: "type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0"
                            x-kubernetes-int-or-string: true
                          storageClassName:
                            description: "See spec.storage.data.storageClassName. Changing this field affects only new PVCs; replace a member to give it a new PVC."
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                              rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                          volumeAttributesClassName:
                            description: See spec.storage.data.volumeAttributesClassName. Changing this field updates the PVCs without a restart.
                            maxLength: 253
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: "maxSize: must be a quantity that is not less than size, for example 100Gi"
                          rule: "!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0"
                      log:
                        description: See spec.storage.log. Adding or removing this object is not allowed after creation.
                        properties:
                          annotations:
                            additionalProperties:
                              type: string
                            description: See spec.storage.log.annotations. Changing this field updates the PVCs without a restart.
                            maxProperties: 50
                            type: object
                          labels:
                            additionalProperties:
                              type: string
                            description: See spec.storage.log.labels. Changing this field updates the PVCs without a restart.
                            maxProperties: 50
                            type: object
                          maxSize:
                            description: See spec.storage.log.maxSize. Changing this field does not restart members.
                            maxLength: 20
                            type: string
                          size:
                            description: "See spec.storage.log.size. Changing this field expands the volumes one at a time, while members run."
                            maxLength: 20
                            x-kubernetes-validations:
                            - message: "must be a quantity of at least 256Mi to hold transaction logs and snapshots, for example 10Gi"
                              reason: FieldValueForbidden
                              rule: "type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0"
                            x-kubernetes-int-or-string: true
                          storageClassName:
                            description: "See spec.storage.log.storageClassName. Changing this field affects only new PVCs; replace a member to give it a new PVC."
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                              rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                          volumeAttributesClassName:
                            description: See spec.storage.log.volumeAttributesClassName. Changing this field updates the PVCs without a restart.
                            maxLength: 253
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: "maxSize: must be a quantity that is not less than size, for example 100Gi"
                          rule: "!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0"
                      retention:
                        description: See spec.storage.retention.
                        properties:
                          whenDeleted:
                            description: See spec.storage.retention.whenDeleted. Changing this field takes effect without a restart.
                            enum:
                            - Delete
                            - Retain
                            type: string
                          whenScaled:
                            description: See spec.storage.retention.whenScaled. Changing this field does not restart members.
                            enum:
                            - Delete
                            - Retain
                            type: string
                        type: object
                      type:
                        default: Persistent
                        description: See spec.storage.type. Changing this field is not allowed after creation.
                        enum:
                        - Ephemeral
                        - Persistent
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: "storage.data: is required; set data: {size: 10Gi}, or for tests type: Ephemeral with acknowledgeDataLoss: true"
                      rule: "self.type=='Ephemeral'||has(self.data)"
                    - message: "storage.acknowledgeDataLoss: Ephemeral storage loses acknowledged writes when pods are deleted; set it to true, or use type: Persistent"
                      rule: "self.type!='Ephemeral'||(has(self.acknowledgeDataLoss)&&self.acknowledgeDataLoss)"
                    - message: "storage: data and log are not allowed with type Ephemeral; remove them, or use type: Persistent"
                      rule: "self.type!='Ephemeral'||(!has(self.data)&&!has(self.log))"
                    - message: "storage.type: cannot change, because members would start without their data; revert it, or migrate to a new ensemble"
                      rule: "self.type==oldSelf.type"
                    - message: "storage.log: cannot be added or removed after creation; revert the change, or migrate to a new ensemble"
                      rule: "has(self.log)==has(oldSelf.log)"
                type: object
              paused:
                description: "If true, the operator makes no changes or repairs, but still updates the status. The members keep running. Default: false. Changing this field does not restart members."
                type: boolean
              pod:
                description: "Settings of the members' pods, such as resources and scheduling. Changing its fields causes a rolling restart."
                properties:
                  affinity:
                    description: "Node affinity and pod affinity or anti-affinity of the members. If unset, members prefer different nodes. Changing this field causes a rolling restart."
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
                      type: string
                      maxLength: 4096
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    description: "Additional annotations of the pods. Default: none. Changing this field causes a rolling restart."
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*. To restart the members, set zookeeper.quorate.dev/restart-at in metadata.annotations"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                  imagePullSecrets:
                    description: "Secrets for pulling the image from a private registry. Default: none. Changing this field causes a rolling restart."
                    items:
                      properties:
                        name:
                          type: string
                      type: object
                    maxItems: 20
                    type: array
                  labels:
                    additionalProperties:
                      type: string
                      maxLength: 63
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    description: "Additional labels of the pods. Keys that the operator or the StatefulSet controller sets are rejected. Default: none. Changing this field causes a rolling restart."
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "invalid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit"
                      rule: "self.all(k,self[k].matches(r'^([^\\W_]([-\\w.]{0,61}[^\\W_])?)?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                  nodeSelector:
                    additionalProperties:
                      type: string
                      maxLength: 63
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    description: "Labels that a node must have to run a member. If unset, members can run on any node. Changing this field causes a rolling restart."
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "invalid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit"
                      rule: "self.all(k,self[k].matches(r'^([^\\W_]([-\\w.]{0,61}[^\\W_])?)?$'))"
                  priorityClassName:
                    description: "PriorityClass of the pods. If unset, the default PriorityClass applies. Changing this field causes a rolling restart."
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                  resources:
                    description: "CPU and memory requests and limits of the ZooKeeper container. The default heap size depends on the memory limit. Default: CPU request 200m; memory request and limit 1Gi, or as much as jvm.heap requires. Changing this field causes a rolling restart."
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
                    description: "Security context of the pods. A value replaces the whole default. On OpenShift, the default omits user and group, so that OpenShift assigns them. Default: user, group and fsGroup 1000, runAsNonRoot, seccomp profile RuntimeDefault. Changing this field causes a rolling restart."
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
                    description: "ServiceAccount of the pods. Its token is not mounted. If unset, the operator creates a ServiceAccount without permissions. Changing this field causes a rolling restart."
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                  template:
                    description: "A partial pod template that is merged into the generated one, as kubectl patch does. Use it for sidecars, init containers, volumes and environment variables. Fields that the operator manages are rejected. Default: none. Changing this field causes a rolling restart."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  terminationGracePeriodSeconds:
                    description: "Seconds that a member has to shut down, 10 to 3600. Default: 60. Changing this field causes a rolling restart."
                    maximum: 3600
                    minimum: 10
                    type: integer
                  tolerations:
                    description: "Tolerations that let members run on tainted nodes. Default: none. Changing this field causes a rolling restart."
                    items:
                      properties:
                        effect:
                          type: string
                          maxLength: 63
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
                    - message: "pod.tolerations: effect must be NoSchedule, PreferNoSchedule or NoExecute; omit effect to match all"
                      rule: "self.all(t,!has(t.effect)||t.effect in['','NoSchedule','PreferNoSchedule','NoExecute'])"
                  topologySpreadConstraints:
                    description: "How members are spread across zones and nodes. A constraint without labelSelector selects the members. If unset, members are spread across zones where possible. Changing this field causes a rolling restart."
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
                description: "Number of voters (voting members): 1, 3, 5, 7 or 9. Three voters tolerate one failure, five tolerate two. Default: 3. Changing this field adds or removes members, one at a time."
                maximum: 9
                minimum: 1
                type: integer
                x-kubernetes-validations:
                - message: "2 voters tolerate no more failures than 1; use 1 or 3"
                  rule: "self!=2"
                - message: "4 voters tolerate no more failures than 3; use 3 or 5"
                  rule: "self!=4"
                - message: "6 voters tolerate no more failures than 5; use 5 or 7"
                  rule: "self!=6"
                - message: "8 voters tolerate no more failures than 7; use 7 or 9"
                  rule: "self!=8"
              restoreFrom:
                description: "The backup from which a new ensemble loads its data. For an existing ensemble, it has no effect until you set the annotation zookeeper.quorate.dev/restore. Changing its fields does not restart members."
                properties:
                  backup:
                    description: "Name of the backup to restore. Without until, no later transactions are replayed. Default: the newest data in the storage."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                  storage:
                    description: Location of the backup. Copy spec.storage from the ZookeeperBackup or ZookeeperBackupSchedule.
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
                            - message: "azure.account: use only the name of the storage account, which has 3 to 24 lowercase letters and digits"
                              rule: "self.matches(r'^\\s*[a-z0-9]{3,24}\\s*$')"
                          container:
                            description: See ZookeeperBackup spec.storage.azure.container.
                            maxLength: 63
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: "azure.container: use only lowercase letters, digits and single hyphens; put any directory in storage.path"
                              rule: "self.matches(r'^\\s*[a-z0-9]+(-[a-z0-9]+)*\\s*$')"
                          endpoint:
                            description: See ZookeeperBackup spec.storage.azure.endpoint.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "azure.endpoint: must be a URL without the container and without a SAS token, for example https://example.blob.core.usgovcloudapi.net"
                              rule: "self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')"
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
                                - message: "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put a login into the Secret in proxy.secretName"
                                  rule: "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')"
                            required:
                            - url
                            type: object
                          secretName:
                            description: See ZookeeperBackup spec.storage.azure.secretName.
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
                        description: See ZookeeperBackup spec.storage.claimName.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                      gcs:
                        description: See ZookeeperBackup spec.storage.gcs.
                        properties:
                          bucket:
                            description: See ZookeeperBackup spec.storage.gcs.bucket.
                            maxLength: 222
                            minLength: 3
                            type: string
                            x-kubernetes-validations:
                            - message: "gcs.bucket: use only lowercase letters, digits and . - _; omit gs:// and put any directory in storage.path"
                              rule: "self.matches(r'^\\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\\s*$')"
                          endpoint:
                            description: See ZookeeperBackup spec.storage.gcs.endpoint.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "gcs.endpoint: must be a URL without the bucket, for example https://storage.europe-west3.rep.googleapis.com"
                              rule: "self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')"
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
                                - message: "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put a login into the Secret in proxy.secretName"
                                  rule: "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')"
                            required:
                            - url
                            type: object
                          secretName:
                            description: See ZookeeperBackup spec.storage.gcs.secretName.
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
                        description: See ZookeeperBackup spec.storage.keySecretName.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
                      path:
                        description: See ZookeeperBackup spec.storage.path.
                        maxLength: 200
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: "storage.path: invalid path; use letters, digits and . _ = @ + - between slashes, for example backups/zk"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches(r'^\\s*/*[A-Za-z0-9._=@+-]+(/[A-Za-z0-9._=@+-]+)*/*\\s*$')&&!self.contains('..')"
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
                            - message: "s3.bucket: use only letters, digits and . - _; omit s3:// and put any directory in storage.path"
                              optionalOldSelf: true
                              rule: "self in[?oldSelf]||self.matches(r'^\\s*[^\\W_][\\w.-]*[^\\W_]\\s*$')"
                          endpoint:
                            description: See ZookeeperBackup spec.storage.s3.endpoint.
                            maxLength: 300
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "s3.endpoint: must be a URL without the bucket, for example https://minio.example.com:9000"
                              optionalOldSelf: true
                              rule: "self in[?oldSelf]||self.matches(r'^\\s*(?i:https?)://[A-Za-z0-9.\\[\\]:-]{1,253}(/[\\w.~-]+)*/?\\s*$')"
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
                                - message: "proxy.url: must be a URL with a port, such as http://proxy.example.com:3128; put a login into the Secret in proxy.secretName"
                                  rule: "self.matches(r'^\\s*https?://[A-Za-z0-9.\\[\\]:-]+:[0-9]+/?\\s*$')"
                            required:
                            - url
                            type: object
                          region:
                            description: See ZookeeperBackup spec.storage.s3.region.
                            maxLength: 63
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: "s3.region: invalid region; use a name such as eu-west-1"
                              optionalOldSelf: true
                              rule: "self in[?oldSelf]||self.matches(r'^\\s*[A-Za-z0-9-]+\\s*$')"
                          secretName:
                            description: See ZookeeperBackup spec.storage.s3.secretName.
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
                  until:
                    description: "Target time for point-in-time recovery (PITR), with a time zone, for example 2026-12-20T09:14:00Z, or Latest for the end of the archived log. Requires a ZookeeperBackupSchedule with continuous: true. If unset, a named backup is restored exactly; otherwise any archived log is replayed to its end."
                    maxLength: 40
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "restoreFrom.until: must be a time with a time zone, for example 2026-12-20T09:14:00Z or 2026-12-20T10:14:00+01:00"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*((?i:latest)|\\d{4}-\\d\\d-\\d\\d[Tt ]\\d\\d:\\d\\d(:\\d\\d([.]\\d+)?)?([Zz]|[+-]\\d\\d(:?\\d\\d)*))\\s*$')"
                type: object
              rollout:
                description: "Controls when changes are rolled out: pause, canary, maintenance windows and manual approval. Changing its fields does not restart members."
                properties:
                  approval:
                    description: "Automatic: changes start without approval. Manual: a change waits until you approve the plan in status.plan. Automatic repairs never wait. Default: Automatic."
                    enum:
                    - Automatic
                    - Manual
                    type: string
                  canarySoakSeconds:
                    description: "Seconds that the first updated member (the canary) must stay healthy before the rollout continues, 0 to 86400. Default: 0."
                    maximum: 86400
                    minimum: 0
                    type: integer
                  paused:
                    description: "If true, the operator restarts no more members to apply a change. Automatic repairs continue. Default: false."
                    type: boolean
                  progressDeadlineSeconds:
                    description: "Seconds without progress after which the rollout is reported as stalled, 60 to 86400. Default: 900."
                    maximum: 86400
                    minimum: 60
                    type: integer
                  spreadVoters:
                    description: "If true, the operator restarts a follower when voters that were spread over nodes share one, for example after node drains. Default: true."
                    type: boolean
                  windows:
                    description: "Maintenance windows in which the operator may restart, add, remove or replace members or expand volumes to apply a change. A step that has started is completed. Automatic repairs never wait. If unset, changes start at any time."
                    items:
                      properties:
                        duration:
                          description: "Length of the window in hours and minutes, from 1m to 168h, for example 4h or 1h30m."
                          maxLength: 10
                          type: string
                          x-kubernetes-validations:
                          - message: "rollout.windows.duration: invalid duration; use a value such as 4h or 1h30m"
                            rule: "self.matches(r'^([0-9]+h)?([0-9]+m)?$')&&self!=''"
                        schedule:
                          description: "Start of the window as a cron expression (minute, hour, day of month, month, day of week), for example \"0 2 * * 6\" for Saturdays at 02:00."
                          maxLength: 100
                          type: string
                          x-kubernetes-validations:
                          - message: "rollout.windows.schedule: must be a cron expression with five fields, for example \"0 2 * * 6\" (Saturdays at 02:00)"
                            rule: "self.matches(r'^\\s*(@[A-Za-z]+|\\S+(\\s+\\S+){4})\\s*$')"
                        timeZone:
                          description: "IANA time zone of the schedule, for example Europe/Berlin. Default: UTC."
                          maxLength: 64
                          type: string
                          x-kubernetes-validations:
                          - message: "rollout.windows.timeZone: abbreviations are ambiguous; use an IANA time zone name such as America/New_York"
                            rule: "!self.matches('^[A-Z]{3,4}$')||self in['CET','EET','GMT','MET','PRC','ROK','UCT','UTC','WET']"
                      required:
                      - duration
                      - schedule
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-validations:
                    - message: "rollout.windows: duration must be from 1m to 168h, for example 4h or 1h30m"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.all(w,!w.duration.matches('^([0-9]+h)?([0-9]+m)?$')||w.duration==''||duration(w.duration)>=duration('1m')&&duration(w.duration)<=duration('168h'))"
                type: object
              sasl:
                description: "Enables SASL authentication of clients, with DIGEST-MD5 or Kerberos. Adding or removing this object causes a rolling restart. The operator's Secrets stay when you remove it. If unset, clients cannot log in with SASL."
                properties:
                  clients:
                    description: "Whether clients must log in. Accepted: clients may log in or stay anonymous. Required: members close sessions that have neither a SASL login nor a client certificate. Changing this field causes a rolling restart."
                    enum:
                    - Accepted
                    - Required
                    type: string
                  kerberos:
                    description: "Uses Kerberos (GSSAPI). If unset, clients log in with a password (DIGEST-MD5). To change the mechanism, remove spec.sasl first."
                    properties:
                      names:
                        description: "How ACLs name the principal hbase/host@EXAMPLE.COM. Short: hbase. WithoutRealm: hbase/host. Full: the whole principal. To change it, remove spec.sasl first. Default: Short. Changing this field causes a rolling restart."
                        enum:
                        - Full
                        - Short
                        - WithoutRealm
                        type: string
                      principal:
                        description: "Service principal that all members share, for example zookeeper/zk-client.default.svc.cluster.local@EXAMPLE.COM. Changing this field causes a rolling restart."
                        maxLength: 512
                        type: string
                      rules:
                        description: "The auth_to_local rules for the first part of a principal, for example the one in docs/how-to/sasl.md. DEFAULT is always the last rule. Default: none. Changing this field causes a rolling restart."
                        items:
                          type: string
                        maxItems: 50
                        type: array
                      secretName:
                        description: "Name of a Secret with the key keytab. The operator checks the keytab and passes a new one to the members. Of the optional key krb5.conf, members use only clockskew and allow_weak_crypto, from their next start on. Changing this field does not restart members."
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
                description: "If true, the operator stops all members and keeps their PVCs. Set it to false to start them again with their data. Default: false. Changing this field stops or starts all members."
                type: boolean
              storage:
                description: Volumes on which the members store their data. Required.
                properties:
                  acknowledgeDataLoss:
                    description: "Must be true if type is Ephemeral. It confirms that acknowledged writes can be lost when pods are deleted. Default: false. Changing this field does not restart members."
                    type: boolean
                  data:
                    description: "Each member's volume for snapshots, and for transaction logs if there is no log volume. Required if type is Persistent."
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: "Annotations of the PVCs. Default: none. Changing this field updates the PVCs without a restart."
                        maxProperties: 50
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: "Additional labels of the PVCs. Default: none. Changing this field updates the PVCs without a restart."
                        maxProperties: 50
                        type: object
                      maxSize:
                        description: "Upper limit for automatic volume expansion, for example 100Gi. When a volume is 70% full, or is expected to be within five minutes, the operator doubles its PVC, up to this limit. The size field is not updated. Requires a StorageClass with allowVolumeExpansion. If unset, automatic expansion is disabled. Changing this field does not restart members."
                        maxLength: 20
                        type: string
                      size:
                        description: "Size of each member's PVC, for example 10Gi; at least 256Mi. You can increase it if the StorageClass has allowVolumeExpansion, but not decrease it. Members restart only if the volume with the transaction logs crosses 4Gi. Changing this field expands the volumes one at a time, while members run."
                        maxLength: 20
                        x-kubernetes-validations:
                        - message: "must be a quantity of at least 256Mi to hold transaction logs and snapshots, for example 10Gi"
                          reason: FieldValueForbidden
                          rule: "type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0"
                        x-kubernetes-int-or-string: true
                      storageClassName:
                        description: "StorageClass of new PVCs. Use \"\" for pre-provisioned volumes without a class. If unset, the default StorageClass applies. Changing this field affects only new PVCs; replace a member to give it a new PVC."
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                      volumeAttributesClassName:
                        description: "VolumeAttributesClass of the PVCs, which sets their IOPS or throughput. Requires Kubernetes 1.34 and support by the CSI driver. If unset, existing PVCs keep their class. Changing this field updates the PVCs without a restart."
                        maxLength: 253
                        type: string
                    required:
                    - size
                    type: object
                    x-kubernetes-validations:
                    - message: "maxSize: must be a quantity that is not less than size, for example 100Gi"
                      rule: "!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0"
                  log:
                    description: "A separate volume per member for transaction logs (dataLogDir), for heavy write loads. If unset, they are on the data volume. Adding or removing this object is not allowed after creation."
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: See spec.storage.data.annotations. Changing this field updates the PVCs without a restart.
                        maxProperties: 50
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: See spec.storage.data.labels. Changing this field updates the PVCs without a restart.
                        maxProperties: 50
                        type: object
                      maxSize:
                        description: See spec.storage.data.maxSize. Changing this field does not restart members.
                        maxLength: 20
                        type: string
                      size:
                        description: "See spec.storage.data.size. Changing this field expands the volumes one at a time, while members run."
                        maxLength: 20
                        x-kubernetes-validations:
                        - message: "must be a quantity of at least 256Mi to hold transaction logs and snapshots, for example 10Gi"
                          reason: FieldValueForbidden
                          rule: "type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0"
                        x-kubernetes-int-or-string: true
                      storageClassName:
                        description: "See spec.storage.data.storageClassName. Changing this field affects only new PVCs; replace a member to give it a new PVC."
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                      volumeAttributesClassName:
                        description: See spec.storage.data.volumeAttributesClassName. Changing this field updates the PVCs without a restart.
                        maxLength: 253
                        type: string
                    required:
                    - size
                    type: object
                    x-kubernetes-validations:
                    - message: "maxSize: must be a quantity that is not less than size, for example 100Gi"
                      rule: "!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0"
                  retention:
                    description: Whether PVCs are kept or deleted after a scale-down or deletion.
                    properties:
                      whenDeleted:
                        description: "What happens to the PVCs when you delete the ZookeeperCluster: Retain keeps them, Delete deletes them with their data. Deleting only a StatefulSet keeps them. A change to Retain also applies while the spec is paused or rejected; a change to Delete waits. Default: Retain. Changing this field takes effect without a restart."
                        enum:
                        - Delete
                        - Retain
                        type: string
                      whenScaled:
                        description: "What happens to the PVCs of members that a scale-down removes: Retain keeps them, Delete deletes them. Scaling the StatefulSet directly never deletes a PVC. Default: Retain. Changing this field does not restart members."
                        enum:
                        - Delete
                        - Retain
                        type: string
                    type: object
                  type:
                    default: Persistent
                    description: "Persistent: each member stores its data on a PVC. Ephemeral: a member loses its data when its pod is deleted; only for tests, and requires acknowledgeDataLoss. Default: Persistent. Changing this field is not allowed after creation."
                    enum:
                    - Ephemeral
                    - Persistent
                    type: string
                type: object
                x-kubernetes-validations:
                - message: "storage.data: is required; set data: {size: 10Gi}, or for tests type: Ephemeral with acknowledgeDataLoss: true"
                  rule: "self.type=='Ephemeral'||has(self.data)"
                - message: "storage.acknowledgeDataLoss: Ephemeral storage loses acknowledged writes when pods are deleted; set it to true, or use type: Persistent"
                  rule: "self.type!='Ephemeral'||(has(self.acknowledgeDataLoss)&&self.acknowledgeDataLoss)"
                - message: "storage: data and log are not allowed with type Ephemeral; remove them, or use type: Persistent"
                  rule: "self.type!='Ephemeral'||(!has(self.data)&&!has(self.log))"
                - message: "storage.type: cannot change, because members would start without their data; revert it, or migrate to a new ensemble"
                  rule: "self.type==oldSelf.type"
                - message: "storage.log: cannot be added or removed after creation; revert the change, or migrate to a new ensemble"
                  rule: "has(self.log)==has(oldSelf.log)"
              tls:
                description: "Enables TLS for clients, by default with certificates that the operator issues. Adding or removing this object causes one or two rolling restarts. The operator's Secrets stay when you remove this object or its fields. If unset, clients use plaintext, including for passwords."
                properties:
                  certificate:
                    description: "Presents a certificate from cert-manager or from your own Secret to clients. If unset, the operator issues the certificate. Adding or removing this object causes a rolling restart. Changing its fields takes effect without a restart."
                    properties:
                      issuerRef:
                        description: The cert-manager issuer that issues and renews the certificate. Set either issuerRef or secretName. The Certificate stays when you remove this object.
                        properties:
                          group:
                            description: "API group of the issuer. Set it for external issuers. Default: cert-manager.io."
                            type: string
                          kind:
                            description: "Kind of the issuer, usually Issuer or ClusterIssuer. Default: Issuer."
                            type: string
                          name:
                            description: Name of the cert-manager issuer.
                            type: string
                        required:
                        - name
                        type: object
                      request:
                        description: Adjusts the certificate request for cert-manager issuers that reject the default request.
                        properties:
                          commonName:
                            description: "Common name (CN) of the certificate, for issuers that require one, such as SelfSigned and default Vault roles. Default: none."
                            maxLength: 64
                            type: string
                          keyAlgorithm:
                            description: "Algorithm of the private key: ECDSA or RSA. Default: ECDSA."
                            enum:
                            - ECDSA
                            - RSA
                            type: string
                          shortNames:
                            description: "If false, the certificate has only fully qualified names, such as zk-client.ns.svc.cluster.local, for issuers that reject short names. Clients must then use the addresses in <name>-connection. Default: true."
                            type: boolean
                        type: object
                      secretName:
                        description: "Name of a Secret in the same namespace with your own certificate (tls.crt, tls.key, ca.crt). Members load a renewed certificate within minutes, without a restart. Default: none."
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                    type: object
                    x-kubernetes-validations:
                    - message: "tls.certificate: issuerRef and secretName are both set; remove one of them"
                      optionalOldSelf: true
                      rule: "!(has(self.secretName)&&has(self.issuerRef))||oldSelf.hasValue()&&has(oldSelf.value().secretName)&&has(oldSelf.value().issuerRef)"
                  clients:
                    description: "Whether clients must use TLS. Required: clients need TLS and a client certificate (mTLS); plaintext sessions are rejected. Accepted: clients may use plaintext or TLS, with or without a certificate. Changing this field causes a rolling restart."
                    enum:
                    - Accepted
                    - Required
                    type: string
                  metrics:
                    description: "TLS for the members' metrics on port 7000: Plaintext, Accepted (plaintext or TLS) or Required (TLS only). Accepted and Required need ZooKeeper 3.10. Default: Plaintext. Changing this field causes a rolling restart."
                    enum:
                    - Accepted
                    - Plaintext
                    - Required
                    type: string
                  names:
                    description: "Additional DNS names and IP addresses (SANs) for the certificate, for example zk.example.com. The names inside the Kubernetes cluster are always included. Default: none. Changing this field takes effect without a restart."
                    items:
                      type: string
                      maxLength: 253
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: "tls.names: must be host names or IP addresses without a port, for example zk.example.com or 203.0.113.7"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.all(n,n.matches(r'^\\s*((\\*\\.)?([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?\\.)*[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?|[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*)\\s*$'))"
                  trustedCAs:
                    description: "Additional CAs whose client certificates members accept. Such a CA can issue a certificate for any identity. Default: none. Changing this field causes a rolling restart."
                    items:
                      properties:
                        secretName:
                          description: Name of a Secret whose key ca.crt has the CA certificates as PEM.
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
                description: "ZooKeeper version, which selects the default image and the configuration. Supported are 3.8.x, 3.9.x and 3.10.x, except releases with known data loss. The default applies only to a new ensemble; if you remove the field, a version that any member has run stays. Default: 3.9.7. Changing this field causes a rolling restart."
                maxLength: 16
                type: string
                anyOf:
                - enum:
                  - "a full version with three parts, such as 3.9.7"
                - maximum: -1000000000000
                  not:
                    enum:
                    - true
                    - false
                x-kubernetes-validations:
                - rule: "self.matches('^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$')"
                  message: "version: not a valid ZooKeeper version; use a full version such as 3.9.7"
                - rule: "self!='3.9.3'"
                  message: "version: 3.9.3 can lose acknowledged writes (ZOOKEEPER-4925); use 3.9.7"
                - rule: "!self.matches('^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$')||self.startsWith('3.8.')||self.startsWith('3.9.')||self.startsWith('3.10.')"
                  message: "version: this operator supports only ZooKeeper 3.8, 3.9 and 3.10; use 3.9.7, or an operator release that supports this version"
                - rule: "!(self in['3.8.0','3.8.1','3.8.2','3.8.3','3.8.4','3.9.0','3.9.1'])"
                  message: "version: patch releases before 3.8.5 and 3.9.2 can lose transactions; use 3.9.7"
            type: object
            x-kubernetes-validations:
            - message: "storage: is required; set storage: {data: {size: 10Gi}}, or for tests type: Ephemeral with acknowledgeDataLoss: true"
              rule: has(self.storage)
            - message: "stopped: not allowed with Ephemeral storage, because all data would be lost; remove stopped, or delete the ZookeeperCluster"
              rule: "!has(self.stopped)||!self.stopped||!has(self.storage)||self.storage.type!='Ephemeral'"
            - message: "memberTls: cannot be false while tls is set, because clients' data would travel in plaintext between members; remove one of the two"
              rule: "!has(self.memberTls)||self.memberTls||!has(self.tls)"
            description: Desired state of the ensemble.
          status:
            properties:
              advisories:
                description: Known vulnerabilities (CVEs) and bugs of the running ZooKeeper version that affect this ensemble.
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
                description: Why the operator is waiting before its next step. Empty if it is not waiting.
                items:
                  properties:
                    member:
                      description: "Pod name of the affected member, if any."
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
                      description: "The source server for which a migration waits, if any."
                      properties:
                        action:
                          description: "What the server must do: Stop, Start or Sync."
                          type: string
                        host:
                          description: Host name of the server.
                          type: string
                        last:
                          description: Whether a rollback is impossible after this step.
                          type: boolean
                      type: object
                    subject:
                      description: "The invalid field, the rejected backup or the ignored request, if any."
                      type: string
                  type: object
                type: array
              conditions:
                description: "The conditions Ready, Reconciling, Stalled, QuorumAvailable, Degraded, MembershipInSync, UpToDate, Paused, DiagnosisClear, SpecWarnings, Encrypted and Restored. See docs/reference/status.md."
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
              configurationHistory:
                description: "The last 10 changes of the configuration or pod template, newest first."
                items:
                  properties:
                    changed:
                      description: "Names of the changed zoo.cfg keys, other files and pod fields, without values. Absent if the previous revision is unknown."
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
                description: "The roles, voter and observer, for which whenDeleted: Delete is in effect. Absent if deleting this resource keeps all PVCs."
                items:
                  type: string
                type: array
              endpoint:
                description: "Address for clients, as host:port."
                type: string
              estimates:
                description: "Expected write pause and duration of changes, with the current data."
                properties:
                  memberJoinSeconds:
                    description: "Time to add one member, which copies all data, in seconds."
                    type: integer
                  memberRestartSeconds:
                    description: "Time to restart one member, in seconds."
                    type: integer
                  rollingRestartSeconds:
                    description: "Time for a rolling restart of all members while clients are connected, in seconds."
                    type: integer
                  source:
                    description: "Source of these times: Measured (a member timed a snapshot) or DataSize (derived from the amount of data)."
                    type: string
                  writePauseMillis:
                    description: "How long writes pause when the leader restarts, in milliseconds."
                    type: integer
                type: object
              formed:
                description: Records when the ensemble first had a quorum. Set only once.
                properties:
                  configVersion:
                    description: "Version of the first committed dynamic configuration, in hexadecimal."
                    type: string
                  time:
                    description: Time when the operator first saw a quorum (RFC 3339).
                    type: string
                type: object
              leaderHistory:
                description: "The last 10 leader changes, newest first."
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
                      description: "Pod name of the new leader, if any."
                      type: string
                  type: object
                type: array
              members:
                description: "State of each member, ordered by server ID."
                items:
                  properties:
                    id:
                      description: ZooKeeper server ID (myid).
                      type: integer
                    lookup:
                      description: "Set to DNS if the member depends on cluster DNS to find the other members. After its next restart, it finds them through their Services."
                      type: string
                    message:
                      description: "Description of the member's problem, if any."
                      type: string
                    name:
                      description: "Pod name of the member, for example zk-0."
                      type: string
                    ready:
                      description: Whether the member serves clients.
                      type: boolean
                    revision:
                      description: Revision of the configuration and pod template that the member runs.
                      type: string
                    role:
                      description: "Role that the member reports: Leader, Follower or Observer."
                      type: string
                    state:
                      description: "State of the member, for example Synced, Syncing, Electing or CrashLoop. See docs/reference/status.md."
                      type: string
                    version:
                      description: ZooKeeper version that the member runs.
                      type: string
                  type: object
                  required:
                  - name
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              operator:
                description: "The operator installation that manages this resource, and any other that watches it."
                properties:
                  askedBy:
                    description: A second installation that is checking whether the managing one still runs.
                    type: string
                  name:
                    description: "The installation that manages this resource: namespace and name of its Lease, or of its Deployment if it has no Lease."
                    type: string
                  other:
                    description: "A second installation that also watches this resource but does not act. Uninstall it, or give each installation its own namespaces."
                    type: string
                type: object
              plan:
                description: "Pending steps of a change, if changes require approval."
                properties:
                  approval:
                    description: "Waiting, Approved, or Outdated (the annotation approves a different plan, which has not finished)."
                    type: string
                  done:
                    description: Number of completed steps.
                    type: integer
                  hash:
                    description: "ID of the plan. To approve the plan, set the annotation zookeeper.quorate.dev/approve to this value."
                    type: string
                  more:
                    description: Number of later steps that are not listed.
                    type: integer
                  outline:
                    description: "Summary of all steps, from which the hash is computed."
                    items:
                      type: string
                    type: array
                  steps:
                    description: "The next steps, in order."
                    items:
                      properties:
                        action:
                          description: "Remove, Restart, Add, Replace or GrowVolume."
                          type: string
                        canary:
                          description: The canary that must pass before this step starts.
                          properties:
                            member:
                              description: "Name of the canary's pod."
                              type: string
                            soakSeconds:
                              description: How long the canary must stay healthy.
                              type: integer
                            until:
                              description: When that time ends. Absent until the canary is ready.
                              type: string
                          type: object
                        number:
                          description: "Position in the plan, starting at 1."
                          type: integer
                        quorum:
                          description: "State of the quorum before, during and after the step."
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
                description: The value of the annotation zookeeper.quorate.dev/approve when no plan was last pending. It does not make a later plan Outdated.
                type: string
              problems:
                description: "Problems that the diagnostic rules found, with root causes first."
                items:
                  properties:
                    causedBy:
                      description: Rule that found the likely cause of this problem.
                      type: string
                    command:
                      description: Suggested command to run next.
                      type: string
                    level:
                      description: "Severity: Critical, Warning or Info."
                      type: string
                    member:
                      description: "Pod name of the affected member, if any."
                      type: string
                    message:
                      description: "What is wrong, and how to fix it."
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
                    description: "Version of the committed dynamic configuration, in hexadecimal."
                    type: string
                  leader:
                    description: Pod name of the leader. Absent if there is no leader.
                    type: string
                  majority:
                    description: Number of voters that a quorum requires.
                    type: integer
                  mayLose:
                    description: Number of synced voters that can fail without losing the quorum.
                    type: integer
                  summary:
                    description: "One-line summary, for example \"3/3, may lose 1\"."
                    type: string
                  synced:
                    description: "Number of voters that are synced with the leader, including the leader."
                    type: integer
                  voters:
                    description: Number of voters in the committed dynamic configuration.
                    type: integer
                type: object
              ready:
                description: "Serving and desired voters, for example 3/3."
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
                    description: "Key version numbers (kvno) of that principal in the members' keytab."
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
                    description: "The principals that clients request from the KDC for the members' host names, unless they set zookeeper.server.principal. Each one that is used must be an alias of the members' principal."
                    items:
                      type: string
                    type: array
                  stage:
                    description: "Stage of enabling SASL that all members have reached: Off, Accepted or Required. Do not give clients a login while it is Off."
                    type: string
                type: object
              selector:
                description: "Label selector of the voter pods, for the scale subresource."
                type: string
              tls:
                description: TLS stage and certificate. Absent if TLS is disabled.
                properties:
                  issuer:
                    description: Issuer of the certificate that members present to clients.
                    type: string
                  notAfter:
                    description: Expiry time of that certificate (RFC 3339).
                    type: string
                  stage:
                    description: "Stage of enabling TLS that all members have reached: Plain, Accepting, Dialling or Required, in this order."
                    type: string
                type: object
              version:
                description: "ZooKeeper version of the members, for example 3.9.7, or 3.9.6 → 3.9.7 during an upgrade."
                type: string
            type: object
            description: Observed state of the ensemble. Only the operator writes it.
            default:
              observedGeneration: -1
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: must have at most 40 characters, because pod names and labels contain it; choose a shorter name"
          rule: "self.metadata.name.size()<=40||self.metadata.name.size()<=50&&self.?spec.?adopt.?from.orValue('')=='PravegaResource'&&self.?spec.?observers.?replicas.orValue(0)==0"
        - message: "metadata.name: must be valid as a Service name; use lowercase letters, digits and dashes, and start with a letter"
          rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
        - message: "tls.certificate.secretName: the operator manages this Secret; use a different name, or remove tls.certificate"
          optionalOldSelf: true
          rule: "!(self.?spec.?tls.?certificate.?secretName.orValue('')in[self.metadata.name+'-ca',self.metadata.name+'-tls',self.metadata.name+'-client-tls'])||self.spec.tls.certificate.secretName in[?oldSelf.?spec.?tls.?certificate.?secretName]"
        description: An Apache ZooKeeper ensemble that the Quorate operator manages.
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
        labelSelectorPath: .status.selector
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: .status.ready
    - name: Leader
      type: string
      jsonPath: .status.quorum.leader
    - name: Version
      type: string
      jsonPath: .status.version
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Quorum
      type: string
      jsonPath: .status.quorum.summary
      priority: 1
    - name: Revision
      type: string
      jsonPath: .status.rollout.revision
      priority: 1
    - name: Endpoint
      type: string
      jsonPath: .status.endpoint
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
                      type: string
                      maxLength: 63
                    maxItems: 1000
                    type: array
                    x-kubernetes-validations:
                    - message: "applications.namespaces: invalid namespace name; use lowercase letters, digits and dashes, or \"*\" for all namespaces"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.all(n,n=='*'||n.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))"
                type: object
              clientService:
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                      maxLength: 4096
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                  externalTrafficPolicy:
                    enum:
                    - Cluster
                    - Local
                    type: string
                  labels:
                    additionalProperties:
                      type: string
                      maxLength: 63
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "invalid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit"
                      rule: "self.all(k,self[k].matches(r'^([^\\W_]([-\\w.]{0,61}[^\\W_])?)?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                  loadBalancerSourceRanges:
                    items:
                      type: string
                      maxLength: 63
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: "clientService.loadBalancerSourceRanges: invalid CIDR range; use a value such as 203.0.113.0/24"
                      rule: "self.all(r,r.matches('^[0-9a-fA-F.:]{2,45}/[0-9]{1,3}$'))"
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
                    - message: "clientService.perMember: not reachable by external clients; set type: LoadBalancer, or type: NodePort with a host"
                      rule: "self.type=='LoadBalancer'||self.type=='NodePort'&&has(self.host)"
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
                - message: "clientService.loadBalancerSourceRanges: requires a load balancer; set type: LoadBalancer, or use networkPolicy.clients"
                  rule: "!has(self.loadBalancerSourceRanges)||size(self.loadBalancerSourceRanges)==0||has(self.type)&&self.type=='LoadBalancer'||has(self.perMember)&&self.perMember.type=='LoadBalancer'"
              commonMetadata:
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                      maxLength: 4096
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                  labels:
                    additionalProperties:
                      type: string
                      maxLength: 63
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "invalid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit"
                      rule: "self.all(k,self[k].matches(r'^([^\\W_]([-\\w.]{0,61}[^\\W_])?)?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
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
                    - message: "diagnosis.thresholds: a key is not a rule with a threshold; use a rule from docs/reference/diagnostic-rules.md, such as SlowLogDisk"
                      rule: "self.all(k,k in['DiskFilling','FileDescriptors','HeapPressure','ProcessorLimit','ZxidRollOver','AuthFailures','ConnectionChurn','ConnectionImbalance','ConnectionLimit','ContainerRestarted','DataDivergence','DataTooLarge','EphemeralSurge','HeapFilling','LaggingMember','LeaderFlapping','LongPauses','OversizeData','PendingSyncs','ProbeSlow','QuotaNearlyUsed','RequestQueue','SaslLoginFailures','SessionsExpiring','SlowElection','SlowLogDisk','SlowReads','SlowSnapshots','SlowSync','SlowWrites','SyncLoops','ThrottlingActive','TooManyNodes','TooManyWatches','UnrecoverableError','WatchStorm'])"
                    - message: "diagnosis.thresholds: values must not be negative, and percentages must be below 100, for example DiskFilling: 80"
                      rule: "self.all(k,self[k]>=0.0&&(self[k]<100.0||!(k in['DiskFilling','FileDescriptors','HeapPressure','ProcessorLimit','ZxidRollOver'])))"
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
                - message: "image: invalid image reference; use a lowercase name without a protocol, such as docker.io/library/zookeeper:3.9.7"
                  optionalOldSelf: true
                  rule: "self in[?oldSelf]||self.matches(r'^([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*(:[0-9]{1,5})?/)?[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*(/[a-z0-9]+((__|[._]|-+)[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@[A-Za-z0-9_.+-]+:[0-9A-Fa-f]{32,})?$')"
              jvm:
                properties:
                  heap:
                    maxLength: 20
                    x-kubernetes-validations:
                    - message: "must be a quantity from 48Mi to 1Ti, for example 512Mi; omit it to use 60% of the memory limit"
                      reason: FieldValueForbidden
                      rule: "type(self)in[int]?self>=50331648&&self<=1099511627776:isQuantity(self)&&quantity(self).compareTo(quantity('48Mi'))>=0&&quantity(self).compareTo(quantity('1Ti'))<=0"
                    x-kubernetes-int-or-string: true
                  options:
                    items:
                      type: string
                      maxLength: 512
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: "jvm.options: invalid JVM option; use one option per entry, without spaces, quotes or shell characters"
                      rule: "self.all(o,o.matches(r'^(-X[a-z]|-XX:|-D|-javaagent:|-agentlib:|-agentpath:|-verbose|-ea|-da|-server|--add-(opens|exports|modules|reads)=|--enable-).*$')&&o.matches(r'^[A-Za-z0-9_.,:=/+%@~^*-]+$'))"
                    - message: "jvm.options: heap options are not allowed; set jvm.heap instead"
                      rule: "self.all(o,!o.matches(r'^-XX:.*RAM.*$'))"
                    - message: "jvm.options: an option overrides one that the operator sets; remove the option for file.encoding, java.security.properties, logback.configurationFile, OnOutOfMemoryError, Flags or VMOptionsFile"
                      rule: "self.all(o,o.matches(r'^(-Dfile.encoding=(?i:UTF-?8)|-Djava.security.properties=/quorate/config/java.security)$')||!o.matches(r'^(-Djava\\.security\\.properties=.*|-Dlogback\\.configurationFile=.*|-Dfile\\.encoding=.*|-XX:-ExitOnOutOfMemoryError|-XX:OnOutOfMemoryError=.*|-XX:Flags=.*|-XX:VMOptionsFile=.*)$'))"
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
                    - message: "logging.loggers: invalid logger name; use only letters, digits and . _ $, for example org.apache.zookeeper.server.quorum"
                      rule: "self.all(k,k.matches('^[A-Za-z0-9_.$]{1,200}$'))"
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
                - message: "lists no peers, so it would restrict nothing; set clients, for example to [{podSelector: {}}] for this namespace, or remove networkPolicy"
                  optionalOldSelf: true
                  rule: "size(self.?clients.orValue([]))+size(self.?monitoring.orValue([]))+size(self.?members.orValue([]))>0||self in[?oldSelf]"
              observers:
                properties:
                  pod:
                    properties:
                      affinity:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      annotations:
                        additionalProperties:
                          type: string
                          maxLength: 4096
                          anyOf:
                          - enum:
                            - "a string; put numbers and booleans in quotes"
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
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
                          type: string
                          maxLength: 63
                          anyOf:
                          - enum:
                            - "a string; put numbers and booleans in quotes"
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
                        maxProperties: 50
                        type: object
                      nodeSelector:
                        additionalProperties:
                          type: string
                          maxLength: 63
                          anyOf:
                          - enum:
                            - "a string; put numbers and booleans in quotes"
                          - maximum: -1000000000000
                            not:
                              enum:
                              - true
                              - false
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
                        x-kubernetes-preserve-unknown-fields: true
                        type: object
                      terminationGracePeriodSeconds:
                        maximum: 3600
                        minimum: 10
                        type: integer
                      tolerations:
                        items:
                          properties:
                            effect:
                              type: string
                              maxLength: 63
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
                            x-kubernetes-validations:
                            - message: "must be a quantity of at least 256Mi to hold transaction logs and snapshots, for example 10Gi"
                              reason: FieldValueForbidden
                              rule: "type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0"
                            x-kubernetes-int-or-string: true
                          storageClassName:
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                              rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                          volumeAttributesClassName:
                            maxLength: 253
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: "maxSize: must be a quantity that is not less than size, for example 100Gi"
                          rule: "!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0"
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
                            x-kubernetes-validations:
                            - message: "must be a quantity of at least 256Mi to hold transaction logs and snapshots, for example 10Gi"
                              reason: FieldValueForbidden
                              rule: "type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0"
                            x-kubernetes-int-or-string: true
                          storageClassName:
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                              rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                          volumeAttributesClassName:
                            maxLength: 253
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: "maxSize: must be a quantity that is not less than size, for example 100Gi"
                          rule: "!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0"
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
                    - message: "storage.data: is required; set data: {size: 10Gi}, or for tests type: Ephemeral with acknowledgeDataLoss: true"
                      rule: "self.type=='Ephemeral'||has(self.data)"
                    - message: "storage.acknowledgeDataLoss: Ephemeral storage loses acknowledged writes when pods are deleted; set it to true, or use type: Persistent"
                      rule: "self.type!='Ephemeral'||(has(self.acknowledgeDataLoss)&&self.acknowledgeDataLoss)"
                    - message: "storage: data and log are not allowed with type Ephemeral; remove them, or use type: Persistent"
                      rule: "self.type!='Ephemeral'||(!has(self.data)&&!has(self.log))"
                    - message: "storage.type: cannot change, because members would start without their data; revert it, or migrate to a new ensemble"
                      rule: "self.type==oldSelf.type"
                    - message: "storage.log: cannot be added or removed after creation; revert the change, or migrate to a new ensemble"
                      rule: "has(self.log)==has(oldSelf.log)"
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
                      type: string
                      maxLength: 4096
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*. To restart the members, set zookeeper.quorate.dev/restart-at in metadata.annotations"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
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
                      type: string
                      maxLength: 63
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "invalid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit"
                      rule: "self.all(k,self[k].matches(r'^([^\\W_]([-\\w.]{0,61}[^\\W_])?)?$'))"
                    - message: "remove the reserved keys: app.kubernetes.io/{name,component,managed-by}, controller-revision-hash, zookeeper.quorate.dev/*, {apps,kubectl,statefulset}.kubernetes.io/*"
                      rule: "self.all(k,!k.matches(r'^((zookeeper\\.quorate\\.dev|(statefulset|apps|kubectl)\\.kubernetes\\.io)/.*|controller-revision-hash|app\\.kubernetes\\.io/(name|managed-by|component))$'))"
                  nodeSelector:
                    additionalProperties:
                      type: string
                      maxLength: 63
                      anyOf:
                      - enum:
                        - "a string; put numbers and booleans in quotes"
                      - maximum: -1000000000000
                        not:
                          enum:
                          - true
                          - false
                    maxProperties: 50
                    type: object
                    x-kubernetes-validations:
                    - message: "invalid label or annotation key; use letters, digits and - _ . with an optional prefix such as example.com/"
                      rule: "self.all(k,k.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[^\\W_]([-\\w.]{0,61}[^\\W_])?$'))"
                    - message: "invalid label value; use at most 63 letters, digits and - _ . and start and end with a letter or digit"
                      rule: "self.all(k,self[k].matches(r'^([^\\W_]([-\\w.]{0,61}[^\\W_])?)?$'))"
                  priorityClassName:
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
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
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                  template:
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  terminationGracePeriodSeconds:
                    maximum: 3600
                    minimum: 10
                    type: integer
                  tolerations:
                    items:
                      properties:
                        effect:
                          type: string
                          maxLength: 63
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
                    - message: "pod.tolerations: effect must be NoSchedule, PreferNoSchedule or NoExecute; omit effect to match all"
                      rule: "self.all(t,!has(t.effect)||t.effect in['','NoSchedule','PreferNoSchedule','NoExecute'])"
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
                - message: "2 voters tolerate no more failures than 1; use 1 or 3"
                  rule: "self!=2"
                - message: "4 voters tolerate no more failures than 3; use 3 or 5"
                  rule: "self!=4"
                - message: "6 voters tolerate no more failures than 5; use 5 or 7"
                  rule: "self!=6"
                - message: "8 voters tolerate no more failures than 7; use 7 or 9"
                  rule: "self!=8"
              restoreFrom:
                properties:
                  backup:
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\\s*$')"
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
                  until:
                    maxLength: 40
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "restoreFrom.until: must be a time with a time zone, for example 2026-12-20T09:14:00Z or 2026-12-20T10:14:00+01:00"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.matches(r'^\\s*((?i:latest)|\\d{4}-\\d\\d-\\d\\d[Tt ]\\d\\d:\\d\\d(:\\d\\d([.]\\d+)?)?([Zz]|[+-]\\d\\d(:?\\d\\d)*))\\s*$')"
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
                          - message: "rollout.windows.duration: invalid duration; use a value such as 4h or 1h30m"
                            rule: "self.matches(r'^([0-9]+h)?([0-9]+m)?$')&&self!=''"
                        schedule:
                          maxLength: 100
                          type: string
                          x-kubernetes-validations:
                          - message: "rollout.windows.schedule: must be a cron expression with five fields, for example \"0 2 * * 6\" (Saturdays at 02:00)"
                            rule: "self.matches(r'^\\s*(@[A-Za-z]+|\\S+(\\s+\\S+){4})\\s*$')"
                        timeZone:
                          maxLength: 64
                          type: string
                          x-kubernetes-validations:
                          - message: "rollout.windows.timeZone: abbreviations are ambiguous; use an IANA time zone name such as America/New_York"
                            rule: "!self.matches('^[A-Z]{3,4}$')||self in['CET','EET','GMT','MET','PRC','ROK','UCT','UTC','WET']"
                      required:
                      - duration
                      - schedule
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-validations:
                    - message: "rollout.windows: duration must be from 1m to 168h, for example 4h or 1h30m"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.all(w,!w.duration.matches('^([0-9]+h)?([0-9]+m)?$')||w.duration==''||duration(w.duration)>=duration('1m')&&duration(w.duration)<=duration('168h'))"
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
                        x-kubernetes-validations:
                        - message: "must be a quantity of at least 256Mi to hold transaction logs and snapshots, for example 10Gi"
                          reason: FieldValueForbidden
                          rule: "type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0"
                        x-kubernetes-int-or-string: true
                      storageClassName:
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                      volumeAttributesClassName:
                        maxLength: 253
                        type: string
                    required:
                    - size
                    type: object
                    x-kubernetes-validations:
                    - message: "maxSize: must be a quantity that is not less than size, for example 100Gi"
                      rule: "!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0"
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
                        x-kubernetes-validations:
                        - message: "must be a quantity of at least 256Mi to hold transaction logs and snapshots, for example 10Gi"
                          reason: FieldValueForbidden
                          rule: "type(self)in[int]?self>=268435456:isQuantity(self)&&quantity(self).compareTo(quantity('256Mi'))>=0"
                        x-kubernetes-int-or-string: true
                      storageClassName:
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          rule: "self==''||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                      volumeAttributesClassName:
                        maxLength: 253
                        type: string
                    required:
                    - size
                    type: object
                    x-kubernetes-validations:
                    - message: "maxSize: must be a quantity that is not less than size, for example 100Gi"
                      rule: "!has(self.maxSize)||!isQuantity(string(self.size))||isQuantity(self.maxSize)&&quantity(self.maxSize).compareTo(quantity(string(self.size)))>=0"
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
                - message: "storage.data: is required; set data: {size: 10Gi}, or for tests type: Ephemeral with acknowledgeDataLoss: true"
                  rule: "self.type=='Ephemeral'||has(self.data)"
                - message: "storage.acknowledgeDataLoss: Ephemeral storage loses acknowledged writes when pods are deleted; set it to true, or use type: Persistent"
                  rule: "self.type!='Ephemeral'||(has(self.acknowledgeDataLoss)&&self.acknowledgeDataLoss)"
                - message: "storage: data and log are not allowed with type Ephemeral; remove them, or use type: Persistent"
                  rule: "self.type!='Ephemeral'||(!has(self.data)&&!has(self.log))"
                - message: "storage.type: cannot change, because members would start without their data; revert it, or migrate to a new ensemble"
                  rule: "self.type==oldSelf.type"
                - message: "storage.log: cannot be added or removed after creation; revert the change, or migrate to a new ensemble"
                  rule: "has(self.log)==has(oldSelf.log)"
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
                        - message: "invalid object name; use lowercase letters, digits, dashes and dots"
                          optionalOldSelf: true
                          rule: "self in[?oldSelf]||self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')"
                    type: object
                    x-kubernetes-validations:
                    - message: "tls.certificate: issuerRef and secretName are both set; remove one of them"
                      optionalOldSelf: true
                      rule: "!(has(self.secretName)&&has(self.issuerRef))||oldSelf.hasValue()&&has(oldSelf.value().secretName)&&has(oldSelf.value().issuerRef)"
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
                      type: string
                      maxLength: 253
                    maxItems: 50
                    type: array
                    x-kubernetes-validations:
                    - message: "tls.names: must be host names or IP addresses without a port, for example zk.example.com or 203.0.113.7"
                      optionalOldSelf: true
                      rule: "self in[?oldSelf]||self.all(n,n.matches(r'^\\s*((\\*\\.)?([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?\\.)*[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?|[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*)\\s*$'))"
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
                maxLength: 16
                type: string
                anyOf:
                - enum:
                  - "a full version with three parts, such as 3.9.7"
                - maximum: -1000000000000
                  not:
                    enum:
                    - true
                    - false
                x-kubernetes-validations:
                - rule: "self.matches('^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$')"
                  message: "version: not a valid ZooKeeper version; use a full version such as 3.9.7"
                - rule: "self!='3.9.3'"
                  message: "version: 3.9.3 can lose acknowledged writes (ZOOKEEPER-4925); use 3.9.7"
                - rule: "!self.matches('^[0-9]{1,2}[.][0-9]{1,2}[.][0-9]{1,3}$')||self.startsWith('3.8.')||self.startsWith('3.9.')||self.startsWith('3.10.')"
                  message: "version: this operator supports only ZooKeeper 3.8, 3.9 and 3.10; use 3.9.7, or an operator release that supports this version"
                - rule: "!(self in['3.8.0','3.8.1','3.8.2','3.8.3','3.8.4','3.9.0','3.9.1'])"
                  message: "version: patch releases before 3.8.5 and 3.9.2 can lose transactions; use 3.9.7"
            type: object
            x-kubernetes-validations:
            - message: "storage: is required; set storage: {data: {size: 10Gi}}, or for tests type: Ephemeral with acknowledgeDataLoss: true"
              rule: has(self.storage)
            - message: "stopped: not allowed with Ephemeral storage, because all data would be lost; remove stopped, or delete the ZookeeperCluster"
              rule: "!has(self.stopped)||!self.stopped||!has(self.storage)||self.storage.type!='Ephemeral'"
            - message: "memberTls: cannot be false while tls is set, because clients' data would travel in plaintext between members; remove one of the two"
              rule: "!has(self.memberTls)||self.memberTls||!has(self.tls)"
          status:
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
                  type: object
                  required:
                  - name
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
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
            default:
              observedGeneration: -1
        type: object
        x-kubernetes-validations:
        - message: "metadata.name: must have at most 40 characters, because pod names and labels contain it; choose a shorter name"
          rule: "self.metadata.name.size()<=40||self.metadata.name.size()<=50&&self.?spec.?adopt.?from.orValue('')=='PravegaResource'&&self.?spec.?observers.?replicas.orValue(0)==0"
        - message: "metadata.name: must be valid as a Service name; use lowercase letters, digits and dashes, and start with a letter"
          rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
        - message: "tls.certificate.secretName: the operator manages this Secret; use a different name, or remove tls.certificate"
          optionalOldSelf: true
          rule: "!(self.?spec.?tls.?certificate.?secretName.orValue('')in[self.metadata.name+'-ca',self.metadata.name+'-tls',self.metadata.name+'-client-tls'])||self.spec.tls.certificate.secretName in[?oldSelf.?spec.?tls.?certificate.?secretName]"
        required:
        - spec
        description: "An Apache ZooKeeper ensemble that the Quorate operator manages. This version has the same fields as v1beta1; see that version for their descriptions."
    served: true
    storage: false
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
        labelSelectorPath: .status.selector
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: .status.ready
    - name: Leader
      type: string
      jsonPath: .status.quorum.leader
    - name: Version
      type: string
      jsonPath: .status.version
    - name: Status
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Quorum
      type: string
      jsonPath: .status.quorum.summary
      priority: 1
    - name: Revision
      type: string
      jsonPath: .status.rollout.revision
      priority: 1
    - name: Endpoint
      type: string
      jsonPath: .status.endpoint
      priority: 1
    - name: Message
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      priority: 1
    deprecated: true
