# Two values for every field of the spec, with any other fields that they require. A field that is missing here fails
# dev.quorate.ensemble.desired.SpecFieldImpactTest, which changes each field and checks the impact of the change.
version: {from: 3.9.4, to: 3.9.5}
image: {from: "example.org/zookeeper:3.9.5", to: "example.org/zookeeper@sha256:0123456789012345678901234567890123456789012345678901234567890123"}
replicas: {from: 3, to: 5}
config: {from: {tickTime: "1500"}, to: {tickTime: "1500", snapCount: "5000"}}
paused: {from: true, to: false}
stopped: {from: true, to: false}

jvm.heap: {from: 512Mi, to: 600Mi}
jvm.options: {from: ["-XX:+UseParallelGC"], to: ["-XX:MaxMetaspaceSize=128m"]}

logging.level: {from: DEBUG, to: WARN}
logging.format: {from: JSON, to: Text}
logging.loggers: {from: {org.apache.zookeeper.server.quorum: DEBUG}, to: {org.apache.zookeeper.server.quorum: WARN}}

clientService.type: {from: NodePort, to: LoadBalancer}
clientService.annotations: {from: {a: b}, to: {a: c}}
clientService.labels: {from: {a: b}, to: {c: d}}
clientService.loadBalancerSourceRanges: {from: [10.0.0.0/8], to: ["2001:db8::/32"], given: {clientService: {type: LoadBalancer}}}
clientService.externalTrafficPolicy: {from: Cluster, to: Local, given: {clientService: {type: LoadBalancer}}}
clientService.trafficDistribution: {from: PreferClose, to: PreferSameNode}
clientService.perMember.type: {from: NodePort, to: LoadBalancer, given: {clientService: {perMember: {host: "{member}.example.com"}}}}
clientService.perMember.host: {from: "{member}.example.com", to: "{member}.example.org", given: {clientService: {perMember: {type: LoadBalancer}}, tls: {clients: Accepted}}}
clientService.perMember.annotations: {from: {a: b}, to: {a: "{member}"}, given: {clientService: {perMember: {type: LoadBalancer}}}}

rollout.paused: {from: true, to: false}
rollout.canarySoakSeconds: {from: 60, to: 0}
rollout.progressDeadlineSeconds: {from: 600, to: 1200}
rollout.windows: {from: [{schedule: "0 2 * * 6", duration: 4h}], to: [{schedule: "* * * * *", duration: 1h, timeZone: Europe/Berlin}]}
rollout.spreadVoters: {from: false, to: true}
rollout.approval: {from: Manual, to: Automatic}
diagnosis.performanceProbe.enabled: {from: true, to: false}
diagnosis.performanceProbe.intervalSeconds: {from: 5, to: 60, given: {diagnosis: {performanceProbe: {enabled: true}}}}
diagnosis.thresholds: {from: {SlowLogDisk: 50}, to: {SlowLogDisk: 60, DiskFilling: 80}}

storage.type: {from: Persistent, to: Ephemeral, given: {storage: {acknowledgeDataLoss: true}}}
storage.acknowledgeDataLoss: {from: true, to: false, given: {storage: {type: Ephemeral, data: null}}}
storage.data.size: {from: 10Gi, to: 20Gi}
storage.data.storageClassName: {from: fast, to: slow}
storage.data.maxSize: {from: 100Gi, to: 200Gi}
storage.log.maxSize: {from: 10Gi, to: 20Gi, given: {storage: {log: {size: 1Gi}}}}
storage.data.labels: {from: {team: a}, to: {team: b}}
storage.data.annotations: {from: {backup: daily}, to: {backup: never}}
storage.data.volumeAttributesClassName: {from: silver, to: gold}
storage.log.labels: {from: {team: a}, to: {team: b}, given: {storage: {log: {size: 1Gi}}}}
storage.log.annotations: {from: {backup: daily}, to: {backup: never}, given: {storage: {log: {size: 1Gi}}}}
storage.log.volumeAttributesClassName: {from: silver, to: gold, given: {storage: {log: {size: 1Gi}}}}
storage.log.size: {from: 1Gi, to: 2Gi}
storage.log.storageClassName: {from: fast, to: slow, given: {storage: {log: {size: 1Gi}}}}
storage.retention.whenDeleted: {from: Delete, to: Retain}
storage.retention.whenScaled: {from: Delete, to: Retain}

pod.resources: {from: {limits: {memory: 2Gi}}, to: {requests: {cpu: 500m}}}
pod.nodeSelector: {from: {disk: ssd}, to: {disk: nvme}}
pod.affinity:
  from: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}
  to: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: b, operator: Exists}]}]}}}
pod.tolerations: {from: [{key: a, operator: Exists}], to: [{key: a, operator: Exists, effect: NoSchedule}]}
pod.topologySpreadConstraints:
  from: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}]
  to: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}]
pod.priorityClassName: {from: high, to: higher}
pod.serviceAccountName: {from: mine, to: yours}
pod.imagePullSecrets: {from: [{name: a}], to: [{name: a}, {name: b}]}
pod.securityContext: {from: {runAsUser: 2000, runAsNonRoot: true}, to: {runAsUser: 3000, runAsNonRoot: true}}
pod.terminationGracePeriodSeconds: {from: 90, to: 120}
commonMetadata.labels: {from: {team: a}, to: {team: b}}
commonMetadata.annotations: {from: {example.com/owner: a}, to: {example.com/owner: b}}
pod.labels: {from: {team: a}, to: {team: b}}
pod.annotations: {from: {note: a}, to: {remark: a}}
pod.template:
  from: {spec: {containers: [{name: sidecar, image: "busybox:1"}]}}
  to: {spec: {containers: [{name: sidecar, image: "busybox:2"}]}}

applications.namespaces: {from: [shop], to: [shop, bi], given: {networkPolicy: {monitoring: [{podSelector: {matchLabels: {app: prometheus}}}]}}}
networkPolicy.clients: {from: [{podSelector: {matchLabels: {app: kafka}}}], to: [{ipBlock: {cidr: 10.0.0.0/8}}], given: {networkPolicy: {monitoring: [{podSelector: {}}]}}}
networkPolicy.members: {from: [{ipBlock: {cidr: 10.0.0.0/16}}], to: [{ipBlock: {cidr: 10.1.0.0/16}}], given: {networkPolicy: {monitoring: [{podSelector: {}}]}}}
networkPolicy.monitoring: {from: [{podSelector: {matchLabels: {app: prometheus}}}], to: [{namespaceSelector: {matchLabels: {name: monitoring}}}], given: {networkPolicy: {clients: [{podSelector: {}}]}}}

observers.replicas: {from: 2, to: 3}

memberTls: {from: true, to: false}
tls.clients: {from: Accepted, to: Required}
tls.names: {from: [zk.example.com], to: [203.0.113.7], given: {tls: {clients: Accepted}}}
tls.metrics: {from: Accepted, to: Required, given: {version: 3.10.0, tls: {clients: Accepted}}}
tls.certificate.secretName: {from: company, to: others, given: {tls: {clients: Accepted}}}
tls.certificate.issuerRef.name: {from: company, to: others, given: {tls: {clients: Accepted}}}
tls.certificate.issuerRef.kind: {from: ClusterIssuer, to: Issuer, given: {tls: {clients: Accepted, certificate: {issuerRef: {name: it}}}}}
tls.certificate.issuerRef.group: {from: cert-manager.io, to: example.com, given: {tls: {clients: Accepted, certificate: {issuerRef: {name: it}}}}}
tls.certificate.request.commonName: {from: zookeeper, to: zk.example.com, given: {tls: {clients: Accepted, certificate: {issuerRef: {name: it}}}}}
tls.certificate.request.keyAlgorithm: {from: ECDSA, to: RSA, given: {tls: {clients: Accepted, certificate: {issuerRef: {name: it}}}}}
tls.certificate.request.shortNames: {from: true, to: false, given: {tls: {clients: Accepted, certificate: {issuerRef: {name: it}}}}}

restoreFrom.backup: {from: zk-1, to: zk-2, given: {restoreFrom: {storage: {claimName: backups}}}}
restoreFrom.storage.claimName: {from: backups, to: others, given: {restoreFrom: {storage: {}}}}
restoreFrom.storage.path: {from: prod/zk, to: test/zk, given: {restoreFrom: {storage: {claimName: backups}}}}
restoreFrom.storage.keySecretName: {from: mine, to: yours, given: {restoreFrom: {storage: {claimName: backups}}}}
restoreFrom.storage.azure.account: {from: mine, to: yours, given: {restoreFrom: {storage: {azure: {account: mine, container: mine}}}}}
restoreFrom.storage.azure.container: {from: mine, to: yours, given: {restoreFrom: {storage: {azure: {account: mine, container: mine}}}}}
restoreFrom.storage.azure.endpoint: {from: "http://a:9000", to: "http://b:9000", given: {restoreFrom: {storage: {azure: {account: mine, container: mine, secretName: mine}}}}}
restoreFrom.storage.azure.secretName: {from: mine, to: yours, given: {restoreFrom: {storage: {azure: {account: mine, container: mine}}}}}
restoreFrom.storage.azure.proxy.url: {from: "http://a:3128", to: "http://b:3128", given: {restoreFrom: {storage: {azure: {account: mine, container: mine}}}}}
restoreFrom.storage.azure.proxy.secretName: {from: mine, to: yours, given: {restoreFrom: {storage: {azure: {account: mine, container: mine, proxy: {url: "http://a:3128"}}}}}}
restoreFrom.storage.gcs.bucket: {from: mine, to: yours, given: {restoreFrom: {storage: {gcs: {bucket: mine}}}}}
restoreFrom.storage.gcs.endpoint: {from: "http://a:9000", to: "http://b:9000", given: {restoreFrom: {storage: {gcs: {bucket: mine, secretName: mine}}}}}
restoreFrom.storage.gcs.secretName: {from: mine, to: yours, given: {restoreFrom: {storage: {gcs: {bucket: mine}}}}}
restoreFrom.storage.gcs.proxy.url: {from: "http://a:3128", to: "http://b:3128", given: {restoreFrom: {storage: {gcs: {bucket: mine}}}}}
restoreFrom.storage.gcs.proxy.secretName: {from: mine, to: yours, given: {restoreFrom: {storage: {gcs: {bucket: mine, proxy: {url: "http://a:3128"}}}}}}
restoreFrom.storage.s3.bucket: {from: mine, to: yours}
restoreFrom.storage.s3.region: {from: eu-west-1, to: eu-west-2, given: {restoreFrom: {storage: {s3: {bucket: mine}}}}}
restoreFrom.storage.s3.endpoint: {from: "http://a:9000", to: "http://b:9000", given: {restoreFrom: {storage: {s3: {bucket: mine}}}}}
restoreFrom.storage.s3.forcePathStyle: {from: true, to: false, given: {restoreFrom: {storage: {s3: {bucket: mine, endpoint: "http://a:9000"}}}}}
restoreFrom.storage.s3.secretName: {from: mine, to: yours, given: {restoreFrom: {storage: {s3: {bucket: mine}}}}}
restoreFrom.storage.s3.kmsKeyId: {from: alias/mine, to: alias/yours, given: {restoreFrom: {storage: {s3: {bucket: mine}}}}}
restoreFrom.storage.s3.proxy.url: {from: "http://a:3128", to: "http://b:3128", given: {restoreFrom: {storage: {s3: {bucket: mine}}}}}
restoreFrom.storage.s3.proxy.secretName: {from: mine, to: yours, given: {restoreFrom: {storage: {s3: {bucket: mine, proxy: {url: "http://a:3128"}}}}}}
restoreFrom.storage.pod.serviceAccountName: {from: mine, to: yours, given: {restoreFrom: {storage: {claimName: backups}}}}
restoreFrom.storage.pod.labels: {from: {team: a}, to: {team: b}, given: {restoreFrom: {storage: {claimName: backups}}}}
restoreFrom.storage.pod.nodeSelector: {from: {pool: a}, to: {pool: b}, given: {restoreFrom: {storage: {claimName: backups}}}}
restoreFrom.storage.pod.tolerations: {from: [{key: a}], to: [{key: b}], given: {restoreFrom: {storage: {claimName: backups}}}}
restoreFrom.storage.pod.nodeAffinity:
  from: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}
  to: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 2, preference: {}}]}
  given: {restoreFrom: {storage: {claimName: backups}}}
restoreFrom.storage.pod.annotations: {from: {note: a}, to: {note: b}, given: {restoreFrom: {storage: {claimName: backups}}}}
restoreFrom.until: {from: "2026-12-20T09:14:00Z", to: "2026-12-20T09:15:00Z", given: {restoreFrom: {storage: {claimName: backups}}}}
adopt.from: {from: PravegaOperator, to: PravegaOperator}
adopt.subPath: {from: data, to: zookeeper, given: {adopt: {from: StatefulSet}}}
adopt.services: {from: [zk], to: [zk, other], given: {adopt: {from: StatefulSet}}}
firstServerId: {from: 11, to: 11}
migrateFrom.servers:
  from: ["server.1=a:2888:3888", "server.2=b:2888:3888", "server.3=c:2888:3888"]
  to: ["server.3=c:2888:3888", "server.2=b:2888:3888", "server.1=a:2888:3888"]
  given: {firstServerId: 11}
migrateFrom.until:
  from: Following
  to: Moved
  given: {firstServerId: 11, migrateFrom: {servers: ["server.1=a:2888:3888", "server.2=b:2888:3888", "server.3=c:2888:3888"]}}

sasl.clients: {from: Accepted, to: Required}
sasl.kerberos.principal: {from: zookeeper/a@EXAMPLE.COM, to: zookeeper/b@EXAMPLE.COM, given: {version: 3.9.7, sasl: {clients: Accepted, kerberos: {secretName: keys}}}}
sasl.kerberos.secretName: {from: keys, to: others, given: {version: 3.9.7, sasl: {clients: Accepted, kerberos: {principal: zookeeper/a@EXAMPLE.COM}}}}
sasl.kerberos.names: {from: Short, to: Full, given: {version: 3.9.7, sasl: {clients: Accepted, kerberos: {principal: zookeeper/a@EXAMPLE.COM, secretName: keys}}}}
sasl.kerberos.rules: {from: ["RULE:[1:$1]"], to: ["RULE:[2:$1]"], given: {version: 3.9.7, sasl: {clients: Accepted, kerberos: {principal: zookeeper/a@EXAMPLE.COM, secretName: keys}}}}
tls.trustedCAs: {from: [{secretName: company}], to: [{secretName: others}], given: {tls: {clients: Accepted}}}
adopt.members.tlsSecretName: {from: previous, to: others, given: {tls: {clients: Accepted}, adopt: {from: StatefulSet, members: {}}}}
adopt.members.saslSecretName: {from: previous, to: others, given: {tls: {clients: Accepted}, adopt: {from: StatefulSet, members: {}}}}
adopt.tlsClientPort: {from: 3181, to: 3182, given: {tls: {clients: Accepted}, adopt: {from: StatefulSet}}}
adopt.logins: {from: [kafka], to: [solr], given: {sasl: {clients: Accepted}, adopt: {from: StatefulSet}}}
