# One mistake for every spec field, and what it leads to. TableTest fails if a field of a CRD has no row. MistakesIT makes each
# mistake with real servers, corrects it, and checks the data; see docs/development/README.md.
#
# A setup is a correct manifest: its "spec" plus the "right" values of its rows. A ZookeeperCluster also has the fields in
# "ensemble", and unless it sets replicas, three voters for an edit and one otherwise. "needs" lists values of Prerequisite.
#
# A row has:
#   field       the path below spec
#   right       the correct value; without it, the correct manifest has the setup's value or none
#   wrong       the mistake; an object is merged into the correct value, and null means that the user forgot the field
#   with        other fields that the user changes together with the mistake
#   create      the outcome if the resource is created with the wrong value
#   edit        ... if a running ensemble gets the wrong value
#   recreate    ... if the ensemble is deleted, and applied again with the wrong value; not for a setup with restoreFrom
#   outcome     the default for these three
#   omit        ... if it is applied again without a field that the correct manifest has; the default is "works"
#   knownFault  the checks that have once failed, and therefore run in every build
#
# An outcome is one of:
#   works                    the resource becomes Ready with the wrong value, and clients see all data
#   rejected                 the API server rejects the value, and names the field
#   {reports: [text, ...]}   the conditions, blockers and member states contain these texts. It may also have:
#       outage: true           the value itself asks the members to stop, or to reject anonymous clients
#       step: {says, action}   the correction is not enough, and the user is told this step; see Step
#   {notApplicable: reason}
#
# Policies rejects the ServiceAccount zookeper, the PriorityClass hihg, the user 0, 64Gi of memory and 100Gi of storage, and
# provisions no volume for the VolumeAttributesClass glod. The cluster has one node.

ensemble:
  jvm: {heap: 96Mi}
  pod: {resources: {limits: {memory: 256Mi}, requests: {cpu: 50m}}}
  storage: {data: {size: 1Gi}}

setups:
  - name: smallest
    kind: ZookeeperCluster
    needs: [objects]
    rows:
      - {field: version, wrong: 3.9.66, outcome: {reports: ImageUnavailable}, knownFault: [create, edit]}
      - {field: image, wrong: "docker.io/library/zookeper:3.9.7", outcome: {reports: ImageUnavailable}}
      - {field: replicas, wrong: 2, outcome: rejected}
      - {field: paused, wrong: true, outcome: {reports: Paused=True}}
      - {field: stopped, wrong: true, outcome: {reports: Paused=True Stopped, outage: true}}
      - {field: jvm.heap, wrong: 512Mi, outcome: {reports: [InvalidSpec, spec.jvm.heap]}}
      - {field: jvm.options, wrong: [-XX:+UseG1], outcome: {reports: [CrashLoop, UseG1]}}
      - {field: memberTls, wrong: false, with: {tls: {clients: Accepted}}, outcome: rejected}
      - {field: tls.clients, wrong: Required, outcome: {reports: Ready=True, outage: true}, edit: {reports: SwitchingTls}}
      - {field: sasl.clients, wrong: Required, outcome: {reports: Ready=True, outage: true}, edit: {reports: ConfigurationChanged}}
      - field: rollout.paused
        wrong: true
        with: {logging: {level: WARN}}
        outcome: {reports: Ready=True}
        edit: {reports: RolloutPaused}
      - field: rollout.approval
        wrong: Manual
        with: {logging: {level: WARN}}
        outcome: {reports: Ready=True}
        edit: {reports: WaitingForApproval}
      - field: rollout.windows
        wrong: [{schedule: "0 2 29 2 *", duration: 1m}]
        with: {logging: {level: WARN}}
        outcome: {reports: Ready=True}
        edit: {reports: WaitingForWindow}
      - field: rollout.canarySoakSeconds
        wrong: 60000
        with: {logging: {level: WARN}}
        outcome: {reports: Ready=True}
        edit: {reports: CanarySoaking}
      - field: storage.type
        wrong: Ephemeral
        with: {storage: {acknowledgeDataLoss: true, data: null}}
        create: {reports: [Ready=True, Ephemeral], step: {says: migrate to a new ensemble, action: recreate}}
        edit: rejected
        recreate: {reports: [RetainedDataMismatch, spec.storage.type, data-zk-0]}
        knownFault: recreate
      - {field: storage.acknowledgeDataLoss, wrong: true, outcome: works}
      - field: storage.data.size
        wrong: 100Gi
        create: {reports: exceeded quota}
        edit: {reports: [VolumeCannotGrow, exceeded quota]}
        recreate: {reports: [VolumeCannotGrow, exceeded quota]}
        omit: rejected
        knownFault: create
      - field: storage.data.storageClassName
        wrong: fast-ssd
        create: {reports: [data-zk-0, fast-ssd]}
        outcome: {reports: VolumeClassDiffers}
        knownFault: create
      - field: storage.log
        wrong: {size: 1Gi}
        create: {reports: Ready=True, step: {says: revert the change, action: revert}}
        edit: rejected
        recreate: {reports: [RetainedDataMismatch, spec.storage.log]}
        knownFault: recreate
      - {field: storage.retention.whenDeleted, wrong: Delete, outcome: works}
      - {field: storage.retention.whenScaled, wrong: Delete, outcome: works}
      - field: restoreFrom
        wrong: {storage: {claimName: backup}}
        create: {reports: '"backup" not found'}
        edit: {reports: Ready=True}
        recreate: {reports: RestoreRefused}
        knownFault: create
      - field: adopt
        wrong: {from: StatefulSet}
        create: {reports: [AdoptionHeld, spec.adopt]}
        outcome: {reports: spec.adopt}

  - name: tuned
    kind: ZookeeperCluster
    needs: [objects]
    rows:
      - {field: config, right: {maxClientCnxns: "100"}, wrong: {maxClientCnxns: "10", snapcount: "5000"}, outcome: works}
      - {field: logging.level, right: WARN, wrong: "OFF", outcome: works}
      - {field: logging.format, right: JSON, wrong: Text, outcome: works}
      - {field: logging.loggers, right: {org.apache.zookeeper.audit: INFO}, wrong: {org.apache.zookeper: DEBUG}, outcome: works}
      - {field: applications.namespaces, right: [shop], wrong: [shpo], outcome: works}
      - {field: diagnosis.performanceProbe.enabled, wrong: true, outcome: works}
      - {field: diagnosis.performanceProbe.intervalSeconds, right: 60, wrong: 3600, outcome: works}
      - {field: diagnosis.thresholds, right: {DiskFilling: 99}, wrong: {DiskFilling: 0.99}, outcome: works}
      - {field: rollout.progressDeadlineSeconds, right: 600, wrong: 60000, outcome: works}
      - {field: rollout.spreadVoters, right: false, wrong: true, outcome: works}
      - {field: clientService.type, right: LoadBalancer, wrong: NodePort, outcome: works}
      - {field: clientService.annotations, right: {example.com/internal: "true"}, wrong: {example.com/intern: "true"}, outcome: works}
      - {field: clientService.labels, right: {team: shop}, wrong: {taem: shop}, outcome: works}
      - {field: clientService.externalTrafficPolicy, right: Local, wrong: Cluster, outcome: works}
      - {field: clientService.loadBalancerSourceRanges, right: [203.0.113.0/24], wrong: [203.0.113.0/32], outcome: works}
      - {field: clientService.trafficDistribution, right: PreferClose, wrong: PreferSameNode, outcome: works}
      - {field: clientService.perMember.type, right: LoadBalancer, wrong: ClusterIP, outcome: rejected, omit: rejected}
      - {field: clientService.perMember.host, right: "{member}.example.com", wrong: "{member}.example.org", outcome: works}
      - {field: clientService.perMember.annotations, right: {example.com/name: "{member}"}, wrong: {example.com/nmae: a}, outcome: works}
      - {field: networkPolicy.clients, right: [{podSelector: {}}], wrong: [{podSelector: {matchLabels: {app: kafak}}}], outcome: works}
      - {field: networkPolicy.members, right: [{ipBlock: {cidr: 10.0.0.0/16}}], wrong: [{ipBlock: {cidr: 10.1.0.0/16}}], outcome: works}
      - {field: networkPolicy.monitoring, right: [{namespaceSelector: {}}], wrong: [{podSelector: {}}], outcome: works}
      - {field: commonMetadata.labels, right: {team: shop}, wrong: {taem: shop}, outcome: works}
      - {field: commonMetadata.annotations, right: {example.com/owner: shop}, wrong: {example.com/onwer: shop}, outcome: works}
      - {field: pod.labels, right: {team: shop}, wrong: {taem: shop}, outcome: works}
      - {field: pod.annotations, right: {example.com/scrape: "true"}, wrong: {example.com/scrap: "true"}, outcome: works}
      - {field: pod.imagePullSecrets, right: [{name: registry}], wrong: [{name: regsitry}], outcome: works}
      - {field: pod.tolerations, right: [{key: dedicated, operator: Exists}], wrong: [{key: dedicatde, operator: Exists}], outcome: works}
      - {field: pod.terminationGracePeriodSeconds, right: 100, wrong: 10, outcome: works}
      - {field: pod.nodeSelector, right: {kubernetes.io/os: linux}, wrong: {disk: ssd}, outcome: {reports: didn't match}}
      - field: pod.affinity
        wrong: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: ssd, operator: Exists}]}]}}}
        outcome: {reports: didn't match}
      - field: pod.topologySpreadConstraints
        right: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}]
        wrong: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]
        outcome: {reports: didn't match}
      - {field: pod.priorityClassName, right: high, wrong: hihg, outcome: {reports: [PodRefused, hihg]}}
      - {field: pod.serviceAccountName, right: zookeeper, wrong: zookeper, outcome: {reports: [PodRefused, zookeper]}}
      - {field: pod.resources, wrong: {limits: {memory: 64Gi}}, outcome: {reports: [PodRefused, exceeded quota]}}
      - {field: pod.securityContext, right: {runAsUser: 2000, fsGroup: 2000}, wrong: {runAsUser: 0}, outcome: {reports: [PodRefused, PodSecurity]}}
      - field: pod.template
        right: {spec: {containers: [{name: zookeeper, env: [{name: TEAM, value: shop}]}]}}
        wrong: {spec: {containers: [{name: zookeeper, env: [{name: TEAM, valueFrom: {secretKeyRef: {name: taem, key: name}}}]}]}}
        outcome: {reports: taem}
      - {field: storage.data.labels, right: {team: shop}, wrong: {taem: shop}, outcome: works}
      - {field: storage.data.annotations, right: {example.com/backup: daily}, wrong: {example.com/bakcup: daily}, outcome: works}
      - {field: storage.data.volumeAttributesClassName, right: gold, wrong: glod, create: {reports: [Forming, is not bound]}, outcome: works}
      - {field: storage.data.maxSize, right: 10Gi, wrong: 1Gi, outcome: works}

  - name: log-volume
    kind: ZookeeperCluster
    rows:
      - field: storage.log
        wrong: null
        create: {reports: Ready=True, step: {says: revert the change, action: revert}}
        edit: rejected
        recreate: {reports: [RetainedDataMismatch, spec.storage.log]}
        knownFault: recreate
      - field: storage.log.size
        right: 1Gi
        wrong: 100Gi
        create: {reports: exceeded quota}
        edit: {reports: [VolumeCannotGrow, exceeded quota]}
        recreate: {reports: [VolumeCannotGrow, exceeded quota]}
        omit: rejected
      - field: storage.log.storageClassName
        right: standard
        wrong: fast-ssd
        create: {reports: [datalog-zk-0, fast-ssd]}
        outcome: {reports: VolumeClassDiffers}
      - {field: storage.log.volumeAttributesClassName, right: gold, wrong: glod, create: {reports: [Forming, is not bound]}, outcome: works}
      - {field: storage.log.labels, right: {team: shop}, wrong: {taem: shop}, outcome: works}
      - {field: storage.log.annotations, right: {example.com/backup: daily}, wrong: {example.com/bakcup: daily}, outcome: works}
      - {field: storage.log.maxSize, wrong: 1Gi, outcome: works}

  - name: one-voter
    kind: ZookeeperCluster
    spec:
      pod:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {zookeeper.quorate.dev/cluster: zk}}}
    rows:
      - field: replicas
        right: 1
        wrong: 3
        outcome: {reports: didn't match}
        omit: {reports: didn't match}
        knownFault: create
      # The only voter must keep running, although the size would change the size of its log files.
      - field: storage.data.size
        wrong: 100Gi
        create: {reports: exceeded quota}
        outcome: {reports: [VolumeCannotGrow, exceeded quota]}
        omit: rejected
        knownFault: edit

  - name: three-voters
    kind: ZookeeperCluster
    rows:
      - {field: replicas, right: 3, wrong: 1, outcome: works}
      - {field: version, right: 3.9.7, wrong: 3.9.66, outcome: {reports: ImageUnavailable}}

  - name: numbered
    kind: ZookeeperCluster
    spec: {firstServerId: 4}
    rows:
      - field: firstServerId
        wrong: null
        create: {reports: Ready=True, step: {says: set spec.firstServerId to 1, action: revert}}
        edit: {reports: set spec.firstServerId to 4}
        recreate: {reports: [RetainedDataMismatch, spec.firstServerId, "4"]}
        knownFault: recreate
      - field: firstServerId
        wrong: 5
        create: {reports: Ready=True, step: {says: set spec.firstServerId to 5, action: revert}}
        edit: {reports: set spec.firstServerId to 4}
        recreate: {reports: [RetainedDataMismatch, spec.firstServerId, "4"]}
        omit: {reports: [RetainedDataMismatch, spec.firstServerId, "4"]}

  - name: observed
    kind: ZookeeperCluster
    needs: [objects]
    ready: [Ready=True, zk-observer-0 Synced]
    spec: {replicas: 1}
    rows:
      - {field: observers.replicas, right: 1, wrong: 2, outcome: {reports: zk-observer-1 Synced}, omit: {reports: Ready=True}}
      - {field: observers.pod.labels, right: {team: shop}, wrong: {taem: shop}, outcome: works}
      - {field: observers.pod.annotations, right: {example.com/scrape: "true"}, wrong: {example.com/scrap: "true"}, outcome: works}
      - {field: observers.pod.imagePullSecrets, right: [{name: registry}], wrong: [{name: regsitry}], outcome: works}
      - {field: observers.pod.tolerations, right: [{key: edge, operator: Exists}], wrong: [{key: egde, operator: Exists}], outcome: works}
      - {field: observers.pod.terminationGracePeriodSeconds, right: 100, wrong: 10, outcome: works}
      - {field: observers.pod.nodeSelector, right: {kubernetes.io/os: linux}, wrong: {disk: ssd}, outcome: {reports: didn't match}}
      - field: observers.pod.affinity
        wrong: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: ssd, operator: Exists}]}]}}}
        outcome: {reports: didn't match}
      - field: observers.pod.topologySpreadConstraints
        wrong: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]
        outcome: {reports: didn't match}
      - {field: observers.pod.priorityClassName, right: high, wrong: hihg, outcome: {reports: hihg}}
      - {field: observers.pod.serviceAccountName, right: zookeeper, wrong: zookeper, outcome: {reports: zookeper}}
      - {field: observers.pod.resources, right: {limits: {memory: 300Mi}}, wrong: {limits: {memory: 64Gi}}, outcome: {reports: exceeded quota}}
      - {field: observers.pod.securityContext, right: {runAsUser: 2000, fsGroup: 2000}, wrong: {runAsUser: 0}, outcome: {reports: PodSecurity}}
      - field: observers.pod.template
        wrong: {spec: {containers: [{name: zookeeper, env: [{name: TEAM, valueFrom: {secretKeyRef: {name: taem, key: name}}}]}]}}
        outcome: {reports: taem}
      - field: observers.storage.type
        wrong: Ephemeral
        with: {observers: {storage: {acknowledgeDataLoss: true, data: null, log: null}}}
        create: {reports: [Ready=True, zk-observer-0 Synced], step: {says: revert it, action: revert}}
        edit: rejected
        recreate: {reports: [Ready=True, zk-observer-0 Synced]}
      - {field: observers.storage.acknowledgeDataLoss, wrong: true, outcome: works}
      - {field: observers.storage.retention.whenDeleted, wrong: Delete, outcome: works}
      - {field: observers.storage.retention.whenScaled, wrong: Delete, outcome: works}
      - {field: observers.storage.data.size, right: 1Gi, wrong: 100Gi, outcome: {reports: exceeded quota}, omit: rejected}
      - field: observers.storage.data.storageClassName
        right: standard
        wrong: fast-ssd
        create:
          reports: [data-zk-observer-0, fast-ssd]
          step: {says: kubectl annotate pod zk-observer-0 -n $NAMESPACE --overwrite zookeeper.quorate.dev/replace=true, action: run}
        outcome: {reports: VolumeClassDiffers}
      - field: observers.storage.data.volumeAttributesClassName
        right: gold
        wrong: glod
        create:
          reports: data-zk-observer-0
          step: {says: kubectl annotate pod zk-observer-0 -n $NAMESPACE --overwrite zookeeper.quorate.dev/replace=true, action: run}
        outcome: works
      - {field: observers.storage.data.labels, right: {team: shop}, wrong: {taem: shop}, outcome: works}
      - {field: observers.storage.data.annotations, right: {example.com/backup: never}, wrong: {example.com/bakcup: never}, outcome: works}
      - {field: observers.storage.data.maxSize, wrong: 1Gi, outcome: works}
      - field: observers.storage.log
        wrong: null
        create: {reports: [Ready=True, zk-observer-0 Synced], step: {says: revert the change, action: revert}}
        edit: rejected
        recreate: {reports: [Ready=True, zk-observer-0 Synced]}
      - {field: observers.storage.log.size, right: 1Gi, wrong: 100Gi, outcome: {reports: exceeded quota}, omit: rejected}
      - field: observers.storage.log.storageClassName
        right: standard
        wrong: fast-ssd
        create:
          reports: [datalog-zk-observer-0, fast-ssd]
          step: {says: kubectl annotate pod zk-observer-0 -n $NAMESPACE --overwrite zookeeper.quorate.dev/replace=true, action: run}
        outcome: {reports: VolumeClassDiffers}
      - field: observers.storage.log.volumeAttributesClassName
        right: gold
        wrong: glod
        create:
          reports: datalog-zk-observer-0
          step: {says: kubectl annotate pod zk-observer-0 -n $NAMESPACE --overwrite zookeeper.quorate.dev/replace=true, action: run}
        outcome: works
      - {field: observers.storage.log.labels, right: {team: shop}, wrong: {taem: shop}, outcome: works}
      - {field: observers.storage.log.annotations, right: {example.com/backup: never}, wrong: {example.com/bakcup: never}, outcome: works}
      - {field: observers.storage.log.maxSize, wrong: 1Gi, outcome: works}

  - name: own-certificate
    kind: ZookeeperCluster
    needs: [certificate]
    spec: {tls: {clients: Accepted}}
    rows:
      - {field: tls, wrong: null, outcome: {reports: Ready=True}, edit: {reports: SwitchingTls}}
      - {field: tls.certificate.secretName, right: company, wrong: compnay, outcome: {reports: [CertificatePending, compnay]}}
      - {field: tls.trustedCAs, right: [{secretName: company}], wrong: [{secretName: compnay}], outcome: {reports: compnay}}
      - {field: tls.metrics, wrong: Required, outcome: {reports: [InvalidSpec, spec.tls.metrics]}}

  # FakeCertManager says what the issuer demands.
  - name: cert-manager
    kind: ZookeeperCluster
    spec: {tls: {clients: Accepted}}
    rows:
      - {field: tls.names, right: [zk.example.com], wrong: [zk.example.org], outcome: works}
      - {field: tls.certificate.issuerRef.name, right: company, wrong: compnay, outcome: {reports: issuer does not exist}, omit: rejected}
      - field: tls.certificate.issuerRef.kind
        right: ClusterIssuer
        wrong: Issuer
        outcome: {reports: issuer does not exist}
        omit: {reports: issuer does not exist}
      - {field: tls.certificate.issuerRef.group, wrong: certmanager.io, outcome: {reports: issuer does not exist}}
      - field: tls.certificate.request.commonName
        right: zk.example.com
        wrong: zookeeper
        outcome: {reports: issuer does not allow}
        omit: {reports: issuer does not allow}
      - field: tls.certificate.request.keyAlgorithm
        right: RSA
        wrong: ECDSA
        outcome: {reports: issuer does not allow}
        omit: {reports: issuer does not allow}
      - field: tls.certificate.request.shortNames
        right: false
        wrong: true
        outcome: {reports: issuer does not allow}
        omit: {reports: issuer does not allow}

  - name: kerberos
    kind: ZookeeperCluster
    needs: [keytab]
    spec: {version: 3.9.7, sasl: {clients: Accepted}}
    rows:
      - field: sasl.kerberos.principal
        right: zookeeper/zk@EXAMPLE.COM
        wrong: zookeeper/kz@EXAMPLE.COM
        outcome: {reports: [CredentialsInvalid, zookeeper/kz]}
        omit: rejected
      - {field: sasl.kerberos.secretName, right: keytab, wrong: keytabs, outcome: {reports: [CredentialsInvalid, keytabs]}, omit: rejected}
      - {field: sasl.kerberos.rules, right: ["RULE:[1:$1]"], wrong: ["RULE:[2:$1]"], outcome: works}
      - field: sasl.kerberos.names
        wrong: Full
        create: {reports: Ready=True, step: {says: revert the change, action: revert}}
        edit: {reports: "spec.sasl.kerberos: cannot change"}
        recreate: {reports: Ready=True, step: {says: "spec.sasl.kerberos: cannot change", action: recreate}}

  - name: restored
    kind: ZookeeperCluster
    needs: [objects, backup_on_pvc]
    spec: {replicas: 1}
    rows:
      - field: restoreFrom.storage.claimName
        right: backups
        wrong: backup
        create: {reports: '"backup" not found'}
        edit: works
      - field: restoreFrom.storage.path
        right: shop
        wrong: shpo
        create: {reports: [CrashLoop, shpo]}
        edit: works
      - field: restoreFrom.backup
        right: nightly
        wrong: nigthly
        create: {reports: [CrashLoop, nigthly]}
        edit: works
      - field: restoreFrom.until
        wrong: "2020-12-20T09:14:00Z"
        create: {reports: CrashLoop}
        edit: works
      - {field: restoreFrom.storage.keySecretName, right: key, wrong: kye, create: {reports: kye}, outcome: works}
      - {field: restoreFrom.storage.pod.serviceAccountName, right: zookeeper, wrong: zookeper, outcome: works}
      - {field: restoreFrom.storage.pod.labels, right: {team: shop}, wrong: {taem: shop}, outcome: works}
      - {field: restoreFrom.storage.pod.annotations, right: {example.com/role: a}, wrong: {example.com/rloe: a}, outcome: works}
      - {field: restoreFrom.storage.pod.nodeSelector, wrong: {pool: bakcups}, outcome: works}
      - {field: restoreFrom.storage.pod.tolerations, wrong: [{key: dedicatde}], outcome: works}
      - field: restoreFrom.storage.pod.nodeAffinity
        wrong: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: spot, operator: DoesNotExist}]}}]}
        outcome: works

  - name: restored-from-s3
    kind: ZookeeperCluster
    needs: [objects, bucket, backup_in_bucket]
    spec: {replicas: 1, restoreFrom: {storage: {path: shop, keySecretName: key}}}
    rows:
      - field: restoreFrom.storage.s3.bucket
        right: backups
        wrong: bakcups
        create: {reports: [CrashLoop, bakcups]}
        edit: works
      - field: restoreFrom.storage.s3.endpoint
        right: http://$S3
        wrong: https://$S3
        create: {reports: [CrashLoop, without TLS]}
        edit: works
      - field: restoreFrom.storage.s3.secretName
        right: s3
        wrong: s3-keys
        create: {reports: s3-keys}
        outcome: works
      - {field: restoreFrom.storage.s3.region, right: us-east-1, wrong: eu-west-1, create: {reports: [CrashLoop, region]}, outcome: works}
      - {field: restoreFrom.storage.s3.forcePathStyle, right: true, wrong: false, outcome: works}
      - {field: restoreFrom.storage.s3.kmsKeyId, wrong: alias/bakcups, outcome: works}
      - {field: restoreFrom.storage.s3.proxy.url, wrong: "http://me:password@$S3", outcome: rejected}
      - field: restoreFrom.storage.s3.proxy.secretName
        wrong: proxy-login
        with: {restoreFrom: {storage: {s3: {proxy: {url: "http://$S3"}}}}}
        create: {reports: proxy-login}
        outcome: works

  - name: restored-from-azure
    kind: ZookeeperCluster
    needs: [objects, azure, backup_in_azure]
    spec: {replicas: 1, restoreFrom: {storage: {path: shop, keySecretName: key}}}
    rows:
      - field: restoreFrom.storage.azure.account
        right: quorate
        wrong: qourate
        create: {reports: [CrashLoop, qourate]}
        edit: works
      - field: restoreFrom.storage.azure.container
        right: backups
        wrong: bakcups
        create: {reports: [CrashLoop, bakcups]}
        edit: works
      - field: restoreFrom.storage.azure.endpoint
        right: http://$AZURE/quorate
        wrong: https://$AZURE/quorate
        create: {reports: [CrashLoop, without TLS]}
        edit: works
      - field: restoreFrom.storage.azure.secretName
        right: azure
        wrong: azure-keys
        create: {reports: azure-keys}
        outcome: works
      - {field: restoreFrom.storage.azure.proxy.url, wrong: "http://me:password@127.0.0.1:9", outcome: rejected}
      - field: restoreFrom.storage.azure.proxy.secretName
        wrong: proxy-login
        with: {restoreFrom: {storage: {azure: {proxy: {url: "http://127.0.0.1:9"}}}}}
        create: {reports: proxy-login}
        outcome: works

  - name: restored-from-gcs
    kind: ZookeeperCluster
    needs: [objects, gcs, backup_in_gcs]
    spec: {replicas: 1, restoreFrom: {storage: {path: shop, keySecretName: key}}}
    rows:
      - field: restoreFrom.storage.gcs.bucket
        right: backups
        wrong: bakcups
        create: {reports: [CrashLoop, bakcups]}
        edit: works
      - field: restoreFrom.storage.gcs.endpoint
        right: http://$GCS
        wrong: https://$GCS
        create: {reports: [CrashLoop, without TLS]}
        edit: works
      - field: restoreFrom.storage.gcs.secretName
        right: gcs
        wrong: gcs-keys
        create: {reports: gcs-keys}
        outcome: works
      - {field: restoreFrom.storage.gcs.proxy.url, wrong: "http://me:password@127.0.0.1:9", outcome: rejected}
      - field: restoreFrom.storage.gcs.proxy.secretName
        wrong: proxy-login
        with: {restoreFrom: {storage: {gcs: {proxy: {url: "http://127.0.0.1:9"}}}}}
        create: {reports: proxy-login}
        outcome: works

  - name: adopted
    kind: ZookeeperCluster
    needs: [servers_to_adopt]
    # The default address of the AdminServer depends on whether the operator has found the previous StatefulSet.
    spec: {config: {admin.serverAddress: 127.0.0.1}}
    rows:
      - {field: adopt, wrong: null, create: {reports: NameConflict}, outcome: {reports: spec.adopt}}
      - field: adopt.from
        right: StatefulSet
        wrong: PravegaOperator
        create: {reports: [AdoptionHeld, spec.adopt.from]}
        outcome: works
        omit: rejected
      - field: adopt.subPath
        right: data
        wrong: zookeeper
        create: {reports: [CrashLoop, spec.adopt.subPath]}
        edit: {reports: Ready=True}
        recreate: {reports: [RetainedDataMismatch, "spec.adopt.subPath: data"]}
        omit: {reports: [RetainedDataMismatch, "spec.adopt.subPath: data"]}
      - {field: adopt.services, right: [zk], wrong: [zookeeper], outcome: works}
      - {field: adopt.logins, wrong: [kafka], outcome: {reports: [InvalidSpec, spec.adopt.logins]}}
      - {field: adopt.tlsClientPort, wrong: 3181, outcome: {reports: [InvalidSpec, spec.adopt.tlsClientPort]}}
      - {field: adopt.members.tlsSecretName, wrong: previous, outcome: {reports: [InvalidSpec, spec.adopt.members]}}
      - {field: adopt.members.saslSecretName, wrong: previous, outcome: {reports: [InvalidSpec, spec.adopt.members]}}

  - name: migrating
    kind: ZookeeperCluster
    needs: [servers_to_migrate]
    ready: FollowingSource
    spec: {replicas: 3, firstServerId: 11}
    rows:
      - field: migrateFrom.servers
        right:
          - server.1=old-0.old-headless.$NAMESPACE.svc.cluster.local:2888:3888;2181
          - server.2=old-1.old-headless.$NAMESPACE.svc.cluster.local:2888:3888;2181
          - server.3=old-2.old-headless.$NAMESPACE.svc.cluster.local:2888:3888;2181
        wrong:
          - server.1=old-0.old-headless.$NAMESPACE.svc.cluster.local:2888:3888;2181
          - server.2=old-1.old-headless.$NAMESPACE.svc.cluster.local:2888:3888;2181
          - server.3=old-3.old-headless.$NAMESPACE.svc.cluster.local:2888:3888;2181
        outcome: {reports: MoveHeld}
        edit: {reports: spec.migrateFrom.servers}
        omit: rejected
      - {field: migrateFrom.until, right: Following, wrong: Moved, outcome: {reports: MoveHeld}}

  - name: password
    kind: ZookeeperUser
    needs: [ensemble]
    rows:
      - {field: clusterRef.name, right: zk, wrong: zookeeper, create: {reports: [ClusterMissing, zookeeper]}}
      - {field: clusterRef.namespace, wrong: default, create: {reports: ClusterMissing}}
      - {field: type, right: Password, wrong: Certificate, create: {reports: [Ready=False, spec.tls]}}
      - {field: whenDeleted, right: Revoke, wrong: Delete, create: rejected}

  - name: sasl
    kind: ZookeeperUser
    needs: [objects, sasl_ensemble]
    spec: {clusterRef: {name: zk}, type: Sasl}
    rows:
      - field: login
        right: orders
        wrong: odrers
        create:
          reports: Ready=True
          step: {says: "delete the user's Secret", action: run, command: kubectl delete secret $RESOURCE-zookeeper}
      - {field: passwordSecretName, right: password, wrong: pasword, create: {reports: [Ready=False, pasword]}}

  - name: owned
    kind: ZookeeperZnode
    needs: [ensemble, users]
    step: {says: create a new ZookeeperZnode, action: recreate}
    rows:
      - {field: clusterRef.name, right: zk, wrong: zookeeper, create: {reports: [ClusterMissing, zookeeper]}}
      - {field: clusterRef.namespace, wrong: default, create: {reports: ClusterMissing}}
      - {field: path, right: /orders, wrong: /earlier, create: {reports: PathTaken}}
      - {field: owner, right: owner, wrong: onwer, create: {reports: [UserMissing, onwer]}}
      - field: access
        right: [{user: reader, permissions: [Read]}]
        wrong: [{user: raeder, permissions: [Read]}]
        create: {reports: [UserMissing, raeder]}
      - {field: protect, right: Everything, wrong: Top, create: works}
      - {field: retention, right: Delete, wrong: Retain, create: works}
      - {field: quota.bytes, right: 100Mi, wrong: 100, create: works}
      - {field: quota.nodes, right: 1000, wrong: 1, create: works}
      - {field: quota.enforcement, wrong: Hard, create: {reports: enforceQuota}}

  - name: adopting
    kind: ZookeeperZnode
    needs: [ensemble]
    spec: {clusterRef: {name: zk}, path: /earlier}
    rows:
      - {field: adopt, right: true, wrong: null, create: {reports: [PathTaken, spec.adopt]}}

  - name: on-pvc
    kind: ZookeeperBackup
    needs: [objects, ensemble]
    step: {says: create a new ZookeeperBackup, action: recreate}
    rows:
      - {field: clusterRef.name, right: zk, wrong: zookeeper, create: {reports: [ClusterMissing, zookeeper]}}
      - {field: clusterRef.namespace, wrong: default, create: {reports: [InvalidSpec, spec.clusterRef.namespace]}}
      - {field: importExisting, wrong: true, create: {reports: [BackupFailed, spec.importExisting]}}
      - {field: storage.claimName, right: backups, wrong: bakcups, create: {reports: [Ready=False, bakcups]}}
      - {field: storage.keySecretName, right: key, wrong: kye, create: {reports: [Ready=False, kye]}}
      - {field: storage.path, right: shop, wrong: shpo, create: works}
      - {field: storage.pod.labels, right: {team: shop}, wrong: {taem: shop}, create: works}
      - {field: storage.pod.annotations, right: {example.com/role: a}, wrong: {example.com/rloe: a}, create: works}
      - {field: storage.pod.nodeSelector, wrong: {pool: "large nodes"}, create: {reports: [InvalidSpec, storage.pod.nodeSelector]}}
      - {field: storage.pod.tolerations, wrong: [{effect: NoShedule}], create: {reports: [InvalidSpec, storage.pod.tolerations]}}
      - field: storage.pod.nodeAffinity
        wrong: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: spot, operator: DoesNotExist}]}}]}
        create: works
      - {field: storage.pod.serviceAccountName, right: zookeeper, wrong: zookeper, create: {reports: [Ready=False, zookeper]}}

  - name: in-s3
    kind: ZookeeperBackup
    needs: [bucket, ensemble]
    step: {says: create a new ZookeeperBackup, action: recreate}
    spec: {clusterRef: {name: zk}}
    rows:
      - {field: storage.s3.bucket, right: backups, wrong: bakcups, create: {reports: [BackupFailed, bakcups]}}
      - {field: storage.s3.endpoint, right: "http://$S3", wrong: "https://$S3", create: {reports: BackupFailed}}
      - {field: storage.s3.region, right: us-east-1, wrong: eu-west-1, create: {reports: [BackupFailed, region]}}
      - {field: storage.s3.secretName, right: s3, wrong: s3-keys, create: {reports: [Ready=False, s3-keys]}}
      - {field: storage.s3.forcePathStyle, wrong: false, create: works}
      - {field: storage.s3.kmsKeyId, wrong: alias/bakcups, create: works}
      - {field: storage.s3.proxy.url, wrong: "http://me:password@$S3", create: rejected}
      - field: storage.s3.proxy.secretName
        wrong: proxy-login
        with: {storage: {s3: {proxy: {url: "http://$S3"}}}}
        create: {reports: proxy-login}

  - name: in-azure
    kind: ZookeeperBackup
    needs: [azure, ensemble]
    step: {says: create a new ZookeeperBackup, action: recreate}
    spec: {clusterRef: {name: zk}}
    rows:
      - {field: storage.azure.account, right: quorate, wrong: qourate, create: {reports: [BackupFailed, qourate]}}
      - {field: storage.azure.container, right: backups, wrong: bakcups, create: {reports: [BackupFailed, bakcups]}}
      - {field: storage.azure.endpoint, right: "http://$AZURE/quorate", wrong: "https://$AZURE/quorate", create: {reports: [BackupFailed, without TLS]}}
      - {field: storage.azure.secretName, right: azure, wrong: azure-keys, create: {reports: azure-keys}}
      - {field: storage.azure.proxy.url, wrong: "http://me:password@127.0.0.1:9", create: rejected}
      - field: storage.azure.proxy.secretName
        wrong: proxy-login
        with: {storage: {azure: {proxy: {url: "http://127.0.0.1:9"}}}}
        create: {reports: proxy-login}

  - name: in-gcs
    kind: ZookeeperBackup
    needs: [gcs, ensemble]
    step: {says: create a new ZookeeperBackup, action: recreate}
    spec: {clusterRef: {name: zk}}
    rows:
      - {field: storage.gcs.bucket, right: backups, wrong: bakcups, create: {reports: [BackupFailed, bakcups]}}
      - {field: storage.gcs.endpoint, right: "http://$GCS", wrong: "https://$GCS", create: {reports: [BackupFailed, without TLS]}}
      - {field: storage.gcs.secretName, right: gcs, wrong: gcs-keys, create: {reports: gcs-keys}}
      - {field: storage.gcs.proxy.url, wrong: "http://me:password@127.0.0.1:9", create: rejected}
      - field: storage.gcs.proxy.secretName
        wrong: proxy-login
        with: {storage: {gcs: {proxy: {url: "http://127.0.0.1:9"}}}}
        create: {reports: proxy-login}

  - name: yearly
    kind: ZookeeperBackupSchedule
    needs: [objects, ensemble]
    ready: Ready=True BackupsAsScheduled
    spec: {storage: {claimName: backups}}
    rows:
      - {field: clusterRef.name, right: zk, wrong: zookeeper, create: {reports: [ClusterMissing, zookeeper]}}
      - {field: clusterRef.namespace, wrong: default, create: {reports: [InvalidSpec, spec.clusterRef.namespace]}}
      - {field: schedule, right: "0 1 1 1 *", wrong: "* 1 1 1 *", create: {reports: [InvalidSpec, spec.schedule]}}
      - {field: timeZone, right: Europe/Berlin, wrong: Europe/Munich, create: {reports: [InvalidSpec, spec.timeZone]}}
      - {field: suspend, wrong: true, create: {reports: BackupsSuspended}}
      - {field: keep.days, right: 30, wrong: 0, create: works}
      - {field: keep.last, right: 7, wrong: 1, create: works}

  - name: on-pvc
    kind: ZookeeperBackupSchedule
    needs: [objects, ensemble]
    ready: [Ready=True, LogStored=True]
    spec: {clusterRef: {name: zk}, schedule: "@yearly"}
    rows:
      - {field: continuous, right: true, wrong: null, create: {reports: Ready=True}}
      - {field: logPods, wrong: 2, create: works}
      - {field: storage.claimName, right: backups, wrong: bakcups, create: {reports: bakcups}}
      - {field: storage.keySecretName, right: key, wrong: kye, create: {reports: kye}}
      - {field: storage.path, right: shop, wrong: shpo, create: works}
      - {field: storage.pod.labels, right: {team: shop}, wrong: {taem: shop}, create: works}
      - {field: storage.pod.annotations, right: {example.com/role: a}, wrong: {example.com/rloe: a}, create: works}
      - {field: storage.pod.nodeSelector, wrong: {pool: "large nodes"}, create: {reports: [InvalidSpec, storage.pod.nodeSelector]}}
      - {field: storage.pod.tolerations, wrong: [{effect: NoShedule}], create: {reports: [InvalidSpec, storage.pod.tolerations]}}
      - field: storage.pod.nodeAffinity
        wrong: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: spot, operator: DoesNotExist}]}}]}
        create: works
      - {field: storage.pod.serviceAccountName, right: zookeeper, wrong: zookeper, create: {reports: zookeper}}

  - name: in-s3
    kind: ZookeeperBackupSchedule
    needs: [bucket, ensemble]
    ready: [Ready=True, LogStored=True]
    spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true}
    rows:
      - {field: storage.s3.bucket, right: backups, wrong: bakcups, create: {reports: [StorageUnavailable, bakcups]}}
      - {field: storage.s3.endpoint, right: "http://$S3", wrong: "https://$S3", create: {reports: [StorageUnavailable, LogStored=False]}}
      - {field: storage.s3.region, right: us-east-1, wrong: eu-west-1, create: {reports: [StorageUnavailable, LogStored=False]}}
      - {field: storage.s3.secretName, right: s3, wrong: s3-keys, create: {reports: [LogStored=False, s3-keys]}}
      - {field: storage.s3.forcePathStyle, wrong: false, create: works}
      - {field: storage.s3.kmsKeyId, wrong: alias/bakcups, create: works}
      - {field: storage.s3.proxy.url, wrong: "http://me:password@$S3", create: rejected}
      - field: storage.s3.proxy.secretName
        wrong: proxy-login
        with: {storage: {s3: {proxy: {url: "http://$S3"}}}}
        create: {reports: proxy-login}

  - name: in-azure
    kind: ZookeeperBackupSchedule
    needs: [azure, ensemble]
    ready: [Ready=True, LogStored=True]
    spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true}
    rows:
      - {field: storage.azure.account, right: quorate, wrong: qourate, create: {reports: [StorageUnavailable, qourate]}}
      - {field: storage.azure.container, right: backups, wrong: bakcups, create: {reports: [StorageUnavailable, bakcups]}}
      - {field: storage.azure.endpoint, right: "http://$AZURE/quorate", wrong: "https://$AZURE/quorate", create: {reports: [StorageUnavailable, without TLS]}}
      - {field: storage.azure.secretName, right: azure, wrong: azure-keys, create: {reports: azure-keys}}
      - {field: storage.azure.proxy.url, wrong: "http://me:password@127.0.0.1:9", create: rejected}
      - field: storage.azure.proxy.secretName
        wrong: proxy-login
        with: {storage: {azure: {proxy: {url: "http://127.0.0.1:9"}}}}
        create: {reports: proxy-login}

  - name: in-gcs
    kind: ZookeeperBackupSchedule
    needs: [gcs, ensemble]
    ready: [Ready=True, LogStored=True]
    spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true}
    rows:
      - {field: storage.gcs.bucket, right: backups, wrong: bakcups, create: {reports: [StorageUnavailable, bakcups]}}
      - {field: storage.gcs.endpoint, right: "http://$GCS", wrong: "https://$GCS", create: {reports: [StorageUnavailable, without TLS]}}
      - {field: storage.gcs.secretName, right: gcs, wrong: gcs-keys, create: {reports: gcs-keys}}
      - {field: storage.gcs.proxy.url, wrong: "http://me:password@127.0.0.1:9", create: rejected}
      - field: storage.gcs.proxy.secretName
        wrong: proxy-login
        with: {storage: {gcs: {proxy: {url: "http://127.0.0.1:9"}}}}
        create: {reports: proxy-login}

  - name: subtree
    kind: ZookeeperRestore
    needs: [objects, ensemble, archive]
    ready: Ready=True RestoreCompleted
    step: {says: create a new ZookeeperRestore, action: recreate}
    spec: {storage: {claimName: backups, path: shop}}
    rows:
      - {field: clusterRef.name, right: zk, wrong: zookeeper, create: {reports: [ClusterMissing, zookeeper]}}
      - {field: clusterRef.namespace, wrong: default, create: {reports: [InvalidSpec, spec.clusterRef.namespace]}}
      - {field: path, right: /earlier, wrong: /ealrier, create: {reports: [RestoreFailed, /ealrier]}}
      - {field: until, right: $TIME, wrong: "2020-12-20T09:14:00Z", create: {reports: RestoreFailed}}
      - {field: mode, wrong: Report, create: {reports: RestoreCompleted}}
      - {field: dryRun, wrong: true, create: {reports: RestoreCompleted}}

  - name: check
    kind: ZookeeperRestore
    needs: [objects, backup_on_pvc]
    ready: DataRestorable
    step: {says: create a new ZookeeperRestore, action: recreate}
    spec: {clusterRef: {name: zk}, mode: Check}
    rows:
      - {field: check.backup, right: nightly, wrong: nigthly, create: {reports: [DataNotRestorable, nigthly]}}
      - {field: check.intervalMinutes, right: 60, wrong: 3600, create: works}
      - {field: check.maxAgeMinutes, right: 1440, wrong: 86400, create: works}
      - {field: check.memoryMebibytes, right: 256, wrong: 65536, create: {reports: exceeded quota}}
      - {field: check.serviceAccountName, wrong: zookeper, create: {reports: zookeper}}
      - {field: storage.claimName, right: backups, wrong: bakcups, create: {reports: bakcups}}
      - {field: storage.keySecretName, right: key, wrong: kye, create: {reports: kye}}
      - {field: storage.path, right: shop, wrong: shpo, create: {reports: [DataNotRestorable, shpo]}}
      - {field: storage.pod.labels, right: {team: shop}, wrong: {taem: shop}, create: works}
      - {field: storage.pod.annotations, right: {example.com/role: a}, wrong: {example.com/rloe: a}, create: works}
      - {field: storage.pod.nodeSelector, wrong: {pool: "large nodes"}, create: {reports: [InvalidSpec, storage.pod.nodeSelector]}}
      - {field: storage.pod.tolerations, wrong: [{effect: NoShedule}], create: {reports: [InvalidSpec, storage.pod.tolerations]}}
      - field: storage.pod.nodeAffinity
        wrong: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: spot, operator: DoesNotExist}]}}]}
        create: works
      - {field: storage.pod.serviceAccountName, right: zookeeper, wrong: zookeper, create: {reports: zookeper}}

  - name: check-in-s3
    kind: ZookeeperRestore
    needs: [objects, bucket, backup_in_bucket]
    ready: DataRestorable
    step: {says: create a new ZookeeperRestore, action: recreate}
    spec: {clusterRef: {name: zk}, mode: Check, check: {memoryMebibytes: 256}, storage: {path: shop, keySecretName: key}}
    rows:
      - {field: storage.s3.bucket, right: backups, wrong: bakcups, create: {reports: [DataNotRestorable, bakcups]}}
      - {field: storage.s3.endpoint, right: "http://$S3", wrong: "https://$S3", create: {reports: DataNotRestorable}}
      - {field: storage.s3.region, right: us-east-1, wrong: eu-west-1, create: {reports: [DataNotRestorable, region]}}
      - {field: storage.s3.secretName, right: s3, wrong: s3-keys, create: {reports: s3-keys}}
      - {field: storage.s3.forcePathStyle, wrong: false, create: works}
      - {field: storage.s3.kmsKeyId, wrong: alias/bakcups, create: works}
      - {field: storage.s3.proxy.url, wrong: "http://me:password@$S3", create: rejected}
      - field: storage.s3.proxy.secretName
        wrong: proxy-login
        with: {storage: {s3: {proxy: {url: "http://$S3"}}}}
        create: {reports: proxy-login}

  - name: check-in-azure
    kind: ZookeeperRestore
    needs: [objects, azure, backup_in_azure]
    ready: DataRestorable
    step: {says: create a new ZookeeperRestore, action: recreate}
    spec: {clusterRef: {name: zk}, mode: Check, check: {memoryMebibytes: 256}, storage: {path: shop, keySecretName: key}}
    rows:
      - {field: storage.azure.account, right: quorate, wrong: qourate, create: {reports: [DataNotRestorable, qourate]}}
      - {field: storage.azure.container, right: backups, wrong: bakcups, create: {reports: [DataNotRestorable, bakcups]}}
      - {field: storage.azure.endpoint, right: "http://$AZURE/quorate", wrong: "https://$AZURE/quorate", create: {reports: [DataNotRestorable, without TLS]}}
      - {field: storage.azure.secretName, right: azure, wrong: azure-keys, create: {reports: azure-keys}}
      - {field: storage.azure.proxy.url, wrong: "http://me:password@127.0.0.1:9", create: rejected}
      - field: storage.azure.proxy.secretName
        wrong: proxy-login
        with: {storage: {azure: {proxy: {url: "http://127.0.0.1:9"}}}}
        create: {reports: proxy-login}

  - name: check-in-gcs
    kind: ZookeeperRestore
    needs: [objects, gcs, backup_in_gcs]
    ready: DataRestorable
    step: {says: create a new ZookeeperRestore, action: recreate}
    spec: {clusterRef: {name: zk}, mode: Check, check: {memoryMebibytes: 256}, storage: {path: shop, keySecretName: key}}
    rows:
      - {field: storage.gcs.bucket, right: backups, wrong: bakcups, create: {reports: [DataNotRestorable, bakcups]}}
      - {field: storage.gcs.endpoint, right: "http://$GCS", wrong: "https://$GCS", create: {reports: [DataNotRestorable, without TLS]}}
      - {field: storage.gcs.secretName, right: gcs, wrong: gcs-keys, create: {reports: gcs-keys}}
      - {field: storage.gcs.proxy.url, wrong: "http://me:password@127.0.0.1:9", create: rejected}
      - field: storage.gcs.proxy.secretName
        wrong: proxy-login
        with: {storage: {gcs: {proxy: {url: "http://127.0.0.1:9"}}}}
        create: {reports: proxy-login}
