# A valid edit for every spec field, and the objects that the operator maintains. EditTableTest fails if a field of a CRD has no
# row. EditsIT runs the rows with real servers; see docs/development/README.md.
#
# A setup has:
#   ensemble    the fields that the ensemble has in addition to "ensemble" in table.yaml; it has one voter unless it sets replicas
#   kind, spec  the resource under test, if that is not the ensemble
#   needs       values of Prerequisite
#   ready       what its status contains when its spec is in effect; the default is Ready=True
#   edits       each is made and reverted in a running ensemble, and in every State if it restarts no member
#   deletions   objects that are deleted in every State. The operator notices an "unwatched" one only in a periodic reconciliation,
#               and need not name it while the ensemble is paused. A pod may stay away while the status has one of the texts in "waits"
#   dependsOn   {set, says}: an edit of the ensemble that the resource needs, and what it reports while that edit is held back
#
# An edit has:
#   set         a JSON merge patch of the spec
#   outcome     as in table.yaml; the default is "works"
#   waits       texts with which an ensemble may report that the edit waits; without them, only a paused or rejected spec may wait
#   always      the edit may not wait in any state
#   stays       {paths, says}: what remains after the revert, and the words with which the field's description says so
#   restarts    the edit restarts members, although a later change of its fields does not
#   permanent   the edit cannot be reverted
#   knownFault  the states in which the row has once failed, and therefore runs in every build

- name: services
  edits:
    - set: {clientService: {type: NodePort}}
    - set: {clientService: {annotations: {example.com/internal: "true"}}}
    - set: {clientService: {labels: {team: shop}}}
    - set: {clientService: {trafficDistribution: PreferClose}}
    - set: {clientService: {type: LoadBalancer, externalTrafficPolicy: Local}}
    - set: {clientService: {type: LoadBalancer, loadBalancerSourceRanges: [203.0.113.0/24]}}
    - set: {clientService: {perMember: {type: LoadBalancer, host: "{member}.example.com"}}}
    - set: {clientService: {perMember: {type: LoadBalancer, annotations: {example.com/name: "{member}"}}}}
    - set: {networkPolicy: {clients: [{podSelector: {matchLabels: {app: kafka}}}]}}
      knownFault: held
    - set: {networkPolicy: {members: [{ipBlock: {cidr: 10.0.0.0/16}}]}}
    - set: {networkPolicy: {monitoring: [{namespaceSelector: {}}]}}
    - set: {applications: {namespaces: [shop]}}
    - set: {diagnosis: {thresholds: {DiskFilling: 99}}}
    - set: {diagnosis: {performanceProbe: {enabled: true, intervalSeconds: 60}}}
    - set: {rollout: {approval: Manual}}
    - set: {rollout: {paused: true}}
    - set: {rollout: {canarySoakSeconds: 60}}
    - set: {rollout: {progressDeadlineSeconds: 600}}
    - set: {rollout: {spreadVoters: false}}
    - set: {rollout: {windows: [{schedule: "0 2 * * 6", duration: 4h}]}}
    - set: {restoreFrom: {backup: nightly, until: Latest, storage: {claimName: backups, path: shop, keySecretName: key}}}
    - set:
        restoreFrom:
          storage:
            s3:
              {bucket: backups, endpoint: "http://127.0.0.1:9", region: eu-west-1, secretName: s3, forcePathStyle: true, kmsKeyId: a,
               proxy: {url: "http://127.0.0.1:9", secretName: proxy}}
            pod:
              serviceAccountName: zookeeper
              labels: {team: shop}
              annotations: {example.com/role: a}
              nodeSelector: {pool: backups}
              nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}
              tolerations: [{key: dedicated, operator: Exists}]
    - set:
        restoreFrom:
          storage:
            azure:
              {account: quorate, container: backups, endpoint: "http://127.0.0.1:9", secretName: azure, proxy: {url: "http://127.0.0.1:9", secretName: proxy}}
    - set:
        restoreFrom:
          storage:
            gcs:
              {bucket: backups, endpoint: "http://127.0.0.1:9", secretName: gcs, proxy: {url: "http://127.0.0.1:9", secretName: proxy}}
    - set: {paused: true}
      outcome: {reports: spec.paused is true}
      waits: InvalidSpec
    - set: {storage: {type: Ephemeral, acknowledgeDataLoss: true, data: null}}
      outcome: rejected
    - set: {storage: {log: {size: 1Gi}}}
      outcome: rejected
    - set: {firstServerId: 4}
      outcome: {reports: set spec.firstServerId to 1}
    - set: {clientService: {type: LoadBalancer, labels: {team: shop}}}

- name: settings
  needs: [objects]
  ensemble: {jvm: null, pod: null}
  edits:
    - set:
        image: zookeeper:3.9.7
        config: {maxClientCnxns: "100", maxSessionTimeout: "50000"}
        jvm: {heap: 96Mi, options: [-XX:MaxMetaspaceSize=128m]}
        logging: {level: WARN, format: JSON, loggers: {org.apache.zookeeper.audit: INFO}}
        pod:
          resources: {limits: {memory: 300Mi}}
          labels: {team: shop}
          annotations: {example.com/scrape: "true"}
          imagePullSecrets: [{name: registry}]
          tolerations: [{key: dedicated, operator: Exists}]
          terminationGracePeriodSeconds: 100
          nodeSelector: {kubernetes.io/os: linux}
          affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}}
          topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}]
          priorityClassName: high
          serviceAccountName: zookeeper
          securityContext: {runAsUser: 2000, fsGroup: 2000}
          template: {spec: {containers: [{name: zookeeper, env: [{name: TEAM, value: shop}]}]}}
    - set: {commonMetadata: {labels: {team: shop}, annotations: {example.com/owner: shop}}}
    - set: {stopped: true}
      outcome: {reports: all members are stopped}
    - set: {sasl: {clients: Accepted}}
      stays: {paths: "Secret/zk-sasl-users/.*", says: Secrets stay}
    - set: {version: 3.9.6}
      stays: {paths: ".*(image|/version|/ran|/release|/data/zoo.cfg)", says: a version that any member has run stays}

- name: volumes
  ensemble: {storage: {log: {size: 1Gi}}}
  edits:
    - set: {storage: {acknowledgeDataLoss: true}}
    - set: {storage: {retention: {whenScaled: Delete}}}
    - set: {storage: {retention: {whenDeleted: Delete}}}
    - set: {storage: {data: {maxSize: 10Gi}, log: {maxSize: 10Gi}}}
    - set: {storage: {data: {labels: {team: shop}}, log: {labels: {team: shop}}}}
      knownFault: stopped
    - set: {storage: {data: {annotations: {example.com/backup: daily}}, log: {annotations: {example.com/backup: never}}}}
    - set: {storage: {data: {volumeAttributesClassName: gold}, log: {volumeAttributesClassName: gold}}}
      stays: {paths: "PersistentVolumeClaim/.*", says: existing PVCs keep their class}
    - set: {storage: {data: {storageClassName: fast-ssd}, log: {storageClassName: fast-ssd}}}
      outcome: {reports: [VolumeClassDiffers, spec.storage.data.storageClassName]}
      waits: spec.storage.data.storageClassName
    - set: {storage: {data: {size: 2Gi}, log: {size: 2Gi}}}
      waits: spec.storage.data.size
      knownFault: stopped
      permanent: true

- name: observers
  needs: [objects]
  ready: [Ready=True, zk-observer-0 Synced]
  ensemble: {observers: {replicas: 1, storage: {data: {size: 1Gi}, log: {size: 1Gi}}}}
  edits:
    - set:
        observers:
          pod:
            resources: {limits: {memory: 300Mi}}
            labels: {team: shop}
            annotations: {example.com/scrape: "true"}
            imagePullSecrets: [{name: registry}]
            tolerations: [{key: dedicated, operator: Exists}]
            terminationGracePeriodSeconds: 100
            nodeSelector: {kubernetes.io/os: linux}
            affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}}
            topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}]
            priorityClassName: high
            serviceAccountName: zookeeper
            securityContext: {runAsUser: 2000, fsGroup: 2000}
            template: {spec: {containers: [{name: zookeeper, env: [{name: TEAM, value: shop}]}]}}
    - set: {observers: {storage: {type: Ephemeral, acknowledgeDataLoss: true, data: null, log: null}}}
      outcome: rejected
    - set: {observers: {storage: {acknowledgeDataLoss: true}}}
    - set: {observers: {storage: {retention: {whenScaled: Delete}}}}
    - set: {observers: {storage: {retention: {whenDeleted: Delete}}}}
    - set: {observers: {storage: {data: {maxSize: 10Gi}, log: {maxSize: 10Gi}}}}
    - set: {observers: {storage: {data: {labels: {team: shop}}, log: {labels: {team: shop}}}}}
    - set: {observers: {storage: {data: {annotations: {example.com/a: b}}, log: {annotations: {example.com/a: b}}}}}
    - set: {observers: {storage: {data: {volumeAttributesClassName: gold}, log: {volumeAttributesClassName: gold}}}}
      stays: {paths: "PersistentVolumeClaim/.*", says: See spec.storage.data.volumeAttributesClassName}
    - set: {observers: {storage: {data: {storageClassName: fast-ssd}, log: {storageClassName: fast-ssd}}}}
      outcome: {reports: [VolumeClassDiffers, spec.observers.storage.data.storageClassName]}
      waits: spec.observers.storage.data.storageClassName
    - set: {observers: {storage: {data: {size: 2Gi}, log: {size: 2Gi}}}}
      waits: spec.observers.storage.data.size
      permanent: true

- name: deleting-data
  ready: [Ready=True, zk-observer-0 Synced]
  ensemble: {observers: {replicas: 1}, storage: {retention: {whenDeleted: Delete}}}
  edits:
    - set: {observers: {storage: {data: {size: 1Gi}, retention: {whenDeleted: Retain}}}}
      always: true
    - set: {storage: {retention: {whenDeleted: Retain}}}
      always: true
      knownFault: [stopped, paused, rejected]

- name: without-observers
  edits:
    - set: {observers: {replicas: 1}}
      outcome: {reports: [Ready=True, zk-observer-0 Synced]}
      waits: "but the spec requests [101]"
      stays: {paths: "[^/]+/(data-)?zk-observer.*", says: "their StatefulSet, their Service and retained PVCs stay"}

- name: three-voters
  ensemble: {replicas: null}
  edits:
    - set: {replicas: 1}
      waits: "but the spec requests [1]"

- name: plaintext
  edits:
    - set: {tls: {clients: Accepted}}
      stays: {paths: "Secret/zk-(ca|tls|client-tls)/.*", says: Secrets stay}

- name: without-member-tls
  ensemble: {replicas: 3}
  edits:
    - set: {memberTls: false}

- name: tls
  needs: [certificate]
  ensemble: {version: 3.10.0, tls: {clients: Accepted}}
  edits:
    - set: {tls: {metrics: Accepted, trustedCAs: [{secretName: company}]}}
      stays: {paths: "Secret/zk-member-auth/.*", says: Secrets stay}
    - set: {tls: {certificate: {secretName: company}}}
      restarts: true
      stays: {paths: "Secret/zk-tls/data/server.*", says: Secrets stay}

- name: operator-certificate
  ensemble: {tls: {clients: Accepted}}
  edits:
    - set: {tls: {names: [zk.example.com]}}

- name: own-certificate
  needs: [certificate]
  ensemble: {tls: {clients: Accepted, certificate: {secretName: company}}}
  edits:
    - set: {tls: {certificate: {secretName: missing}}}
      outcome: {reports: [CertificatePending, Secret missing]}
    - set:
        tls:
          certificate:
            secretName: null
            issuerRef: {name: others, kind: ClusterIssuer, group: cert-manager.io}
            request: {commonName: zk.example.com, keyAlgorithm: RSA, shortNames: false}
      outcome: {reports: issuer does not exist}
      stays: {paths: "Certificate/zk-server-tls/.*", says: The Certificate stays}

- name: kerberos
  needs: [keytab]
  ensemble: {version: 3.9.7, sasl: {clients: Accepted, kerberos: {principal: zookeeper/zk@EXAMPLE.COM, secretName: keytab}}}
  edits:
    - set: {sasl: {kerberos: {rules: ["RULE:[1:$1]"]}}}
    - set: {sasl: {kerberos: {names: Full}}}
      outcome: {reports: "spec.sasl.kerberos: cannot change"}
    - set: {sasl: {kerberos: {secretName: missing}}}
      outcome: {reports: [CredentialsInvalid, missing]}

- name: adopted
  needs: [servers_to_adopt]
  ensemble: {adopt: {from: StatefulSet, subPath: data}}
  edits:
    - set: {adopt: {logins: [kafka]}}
      outcome: {reports: [InvalidSpec, spec.adopt.logins]}
    - set: {adopt: {tlsClientPort: 3181}}
      outcome: {reports: [InvalidSpec, spec.adopt.tlsClientPort]}
    - set: {adopt: {members: {tlsSecretName: previous, saslSecretName: previous}}}
      outcome: {reports: [InvalidSpec, spec.adopt.members]}
    - set: {adopt: {services: [zk]}}
      stays: {paths: "Service/zk/.*", says: still routes to them}

- name: not-adopted
  edits:
    - set: {adopt: {from: StatefulSet, subPath: data}}
      outcome: {reports: spec.adopt}

- name: migrated
  ensemble: {replicas: 3, firstServerId: 11}
  edits:
    - set: {migrateFrom: {until: Moved, servers: ["server.1=old-0:2888:3888", "server.2=old-1:2888:3888", "server.3=old-2:2888:3888"]}}
      waits: "spec.stopped: cannot be set during a migration"

- name: objects
  ready: [Ready=True, zk-observer-0 Synced]
  ensemble:
    observers: {replicas: 1}
    sasl: {clients: Accepted}
    tls:
      clients: Accepted
      certificate:
        issuerRef: {name: company, kind: ClusterIssuer}
        request: {commonName: zk.example.com, keyAlgorithm: RSA, shortNames: false}
    networkPolicy: {clients: [{podSelector: {}}]}
    clientService: {perMember: {type: LoadBalancer}}
  deletions:
    - {object: PVC data-zk-observer-0, knownFault: stopped}
    - {object: Service zk-client, knownFault: [paused, rejected]}
    - object: Service zk-observer-client
    - object: Service zk-members
    - object: Service zk-member-0
    - object: Service zk-outside-0
    - object: NetworkPolicy zk-members
    - object: PodDisruptionBudget zk
    - object: ServiceAccount zk
    - object: ConfigMap zk-connection
    - object: ConfigMap zk-membership
    - object: ConfigMap zk-accepted-spec
    - {object: Certificate zk-server-tls, unwatched: true}
    - object: Secret zk-client-tls
    - object: Secret zk-tls
    - object: Secret zk-ca
    - object: Secret zk-sasl-users
    - object: Secret zk-superuser
    - object: ConfigMap zk-config
    - object: StatefulSet zk-observer
    - object: StatefulSet zk

- name: password
  kind: ZookeeperUser
  spec: {clusterRef: {name: zk}, type: Password}
  deletions:
    - {object: Secret orders-zookeeper, knownFault: paused}

- name: open
  kind: ZookeeperZnode
  spec: {clusterRef: {name: zk}, path: /orders}
  deletions:
    - {object: ConfigMap orders-zookeeper, knownFault: stopped}

- name: owner
  kind: ZookeeperUser
  needs: [owned_znode]
  ensemble: {tls: {clients: Accepted}}
  spec: {clusterRef: {name: zk}, type: Password}
  ready: [Ready=True, the connection details]
  edits:
    - set: {whenDeleted: Revoke}
    - set: {clusterRef: {namespace: $NAMESPACE}}
    - set: {clusterRef: {name: other}}
      outcome: {reports: ClusterMissing}
    - set: {clusterRef: {name: other}, whenDeleted: Revoke}
      outcome: {reports: ClusterMissing}
    - set: {type: Certificate}
      stays: {paths: "Secret/orders-zookeeper/data/(tls|client.pem|.*store|ca.p12).*|Acl/.*/x509:.*", says: stay valid for one day}

- name: sasl-owner
  kind: ZookeeperUser
  needs: [objects, owned_znode]
  ensemble: {sasl: {clients: Accepted}}
  spec: {clusterRef: {name: zk}, type: Sasl}
  ready: [Ready=True, the connection details]
  edits:
    - set: {passwordSecretName: password}
    - set: {login: orders}
      stays: {paths: "Secret/zk-sasl-users/data/.*|Acl/.*/sasl:orders", says: stays valid for one day}

- name: default-path
  kind: ZookeeperZnode
  needs: [ensemble, users]
  ensemble: {config: {enforceQuota: "true"}}
  spec: {clusterRef: {name: zk}}
  edits:
    - set: {clusterRef: {name: other, namespace: default}}
      outcome: rejected
    - set: {path: /orders}
      outcome: rejected
    - set: {quota: {nodes: 100, bytes: 1Mi, enforcement: Hard}}
    - set: {retention: Delete}
    - set: {adopt: true}
    - set: {access: [{user: reader}]}
      outcome: rejected
    - set: {owner: owner}
      stays: {paths: "Acl/.*/digest:owner.*|Secret/owner-zookeeper/data/.*", says: A previous owner keeps its permissions}

- name: with-children
  kind: ZookeeperZnode
  needs: [ensemble, users]
  spec: {clusterRef: {name: zk}, path: /earlier, adopt: true, owner: owner}
  edits:
    - set: {protect: Everything, access: [{user: reader, permissions: [Read, Write]}]}
      outcome: {reports: [Ready=True, Protected=True]}
      stays:
        paths: "Client/(anonymous|reader).*|Acl/.*/(world:anyone|digest:owner.*)|ConfigMap/.*/annotations/.*protect"
        says: the path has had Everything before

- name: hard-quota
  kind: ZookeeperZnode
  spec: {clusterRef: {name: zk}, path: /orders, quota: {nodes: 10, enforcement: Hard}}
  dependsOn: {set: {config: {enforceQuota: "true"}}, says: enforceQuota, knownFault: true}

- name: certificate
  kind: ZookeeperUser
  spec: {clusterRef: {name: zk}, type: Certificate}
  dependsOn: {set: {tls: {clients: Accepted}}, says: finish enabling TLS}

- name: sasl
  kind: ZookeeperUser
  spec: {clusterRef: {name: zk}, type: Sasl}
  dependsOn: {set: {sasl: {clients: Accepted}}, says: finish enabling SASL}

- name: password-after-mtls
  kind: ZookeeperUser
  ensemble: {tls: {clients: Required}}
  spec: {clusterRef: {name: zk}, type: Password}
  dependsOn: {set: {tls: {clients: Accepted}}, says: without requiring a client certificate, knownFault: true}

- name: password-after-sasl
  kind: ZookeeperUser
  ensemble: {sasl: {clients: Required}}
  spec: {clusterRef: {name: zk}, type: Password}
  dependsOn: {set: {sasl: {clients: Accepted}}, says: without requiring SASL}

- name: new-principal
  kind: ZookeeperUser
  needs: [keytab]
  ensemble: {version: 3.9.7, sasl: {clients: Accepted, kerberos: {principal: zookeeper/zk@EXAMPLE.COM, secretName: keytab}}}
  spec: {clusterRef: {name: zk}, type: Sasl, login: orders@EXAMPLE.COM}
  dependsOn: {set: {sasl: {kerberos: {principal: zookeeper/new@EXAMPLE.COM}}}, says: zookeeper/new@EXAMPLE.COM}

- name: on-pvc
  kind: ZookeeperBackupSchedule
  needs: [objects, bucket]
  spec: {clusterRef: {name: zk}, schedule: "@yearly", storage: {claimName: backups}}
  edits:
    - set: {schedule: "0 1 2 1 *", timeZone: Europe/Berlin, keep: {last: 3, days: 3}, clusterRef: {namespace: $NAMESPACE}}
      waits: BackupsSuspended
    - set: {suspend: true}
      outcome: {reports: BackupsSuspended}
      waits: BackupsSuspended
    - set: {clusterRef: {name: other}}
      outcome: {reports: ClusterMissing}
    - set: {storage: {claimName: other}}
      outcome: {reports: PVC other does not exist}
      waits: BackupsSuspended
    - set:
        storage:
          claimName: null
          s3: {bucket: backups, endpoint: "http://$S3", region: us-east-1, secretName: s3, forcePathStyle: true, kmsKeyId: a}
          path: shop
          keySecretName: key
          pod:
            serviceAccountName: zookeeper
            labels: {team: shop}
            annotations: {example.com/role: a}
            nodeSelector: {}
            nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}
            tolerations: [{key: dedicated, operator: Exists}]
      outcome: {reports: BackupsAsScheduled}
      waits: BackupsSuspended
    - set: {continuous: true, logPods: 1}
      outcome: {reports: [Ready=True, LogStored=]}
      waits: BackupsSuspended

- name: in-s3
  kind: ZookeeperBackupSchedule
  needs: [objects, bucket]
  spec: {clusterRef: {name: zk}, schedule: "@yearly", storage: {s3: {bucket: backups, endpoint: "http://$S3", secretName: s3}}}
  edits:
    - set: {storage: {s3: {proxy: {url: "http://$S3", secretName: proxy-login}}}}
      outcome: {reports: [Ready=False, proxy-login]}
      waits: BackupsSuspended
    - set:
        storage:
          s3: null
          azure: {account: quorate, container: backups, endpoint: "http://$S3", secretName: missing-keys, proxy: {url: "http://$S3", secretName: proxy-login}}
      outcome: {reports: [Ready=False, missing-keys]}
      waits: BackupsSuspended
    - set:
        storage:
          s3: null
          gcs: {bucket: backups, endpoint: "http://$S3", secretName: missing-keys, proxy: {url: "http://$S3", secretName: proxy-login}}
      outcome: {reports: [Ready=False, missing-keys]}
      waits: BackupsSuspended
    - set: {storage: {s3: null, claimName: backups}}
      outcome: {reports: BackupsAsScheduled}
      waits: BackupsSuspended

# Without their PVC, the following pods wait for as long as a case needs them.
- name: pods
  kind: ZookeeperBackupSchedule
  needs: [objects]
  spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true, storage: {claimName: lost}}
  ready: [Ready=False, pod orders-log is waiting, lost]
  deletions:
    - {object: Pod orders-log, waits: BackupsSuspended}
    - {object: Pod orders-storage-check, waits: BackupsSuspended}

- name: pods
  kind: ZookeeperBackup
  needs: [objects]
  spec: {clusterRef: {name: zk}, storage: {claimName: lost}}
  ready: [BackupRunning, lost]
  deletions:
    - {object: Pod orders-backup, waits: WaitingForCluster}

- name: subtree
  kind: ZookeeperRestore
  needs: [objects]
  spec: {clusterRef: {name: zk}, path: /data, until: "2020-12-20T09:14:00Z", storage: {claimName: lost}}
  ready: [RestoreRunning, lost]
  deletions:
    - {object: Pod orders-subtree, waits: WaitingForCluster}

- name: check
  kind: ZookeeperRestore
  needs: [objects]
  spec: {clusterRef: {name: zk}, mode: Check, storage: {claimName: lost}}
  ready: [RestoreRunning, lost]
  deletions:
    - {object: Pod orders-check}
