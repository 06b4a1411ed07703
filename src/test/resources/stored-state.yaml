# The source of docs/development/stored-state.md. StoredStateTest compares it with the code.
# A writer or reader is a class, the name of a script or manifest, "user", "Kubernetes" or "ZooKeeper".
# An entry without a meaning links to its section of docs/reference/annotations.md.

- title: Labels of an ensemble
  kind: METADATA
  entries:
    - name: cluster
      object: all its objects
      meaning: The name of the ZookeeperCluster.
      writers: [ObjectMetadata, MemberTemplate, MemberVolumes]
      readers: [ClusterIndexedEventSource, zookeeper-protection.yaml]
      ifLost: >-
        A member's pod leaves its StatefulSet and Services until the operator has restored the label. The operator no longer
        sees a PVC, or the records on it, and **the PVC loses its deletion protection**. A required object without an owner
        reference causes `NameConflict`.
    - name: app.kubernetes.io/managed-by
      object: all its objects
      meaning: "`quorate`."
      writers: [ObjectMetadata, MemberTemplate, MemberVolumes]
      readers: [ClusterEventSources]
      ifLost: As for `cluster`, but a PVC stays protected.
    - name: role
      object: member pods, PVCs
      meaning: Voter or observer.
      writers: [MemberTemplate, MemberVolumes]
      readers: [LiveObjects, ClusterReader, Kubernetes]
      ifLost: >-
        Restored on a pod. Until then, the pod leaves its StatefulSet, and the CLI and the check before a disruption (I8) do not
        list it.
    - name: app.kubernetes.io/name
      object: all its objects
      meaning: "`zookeeper`."
      writers: [ObjectMetadata, MemberTemplate]
      readers: [Kubernetes]
      ifLost: Restored on a member's pod. Until then, the pod leaves the Services that select it by this label.
    - name: app.kubernetes.io/component
      object: all its objects
      meaning: "`server` or `backup`."
      writers: [ObjectMetadata, MemberTemplate, BackupPodLauncher]
      readers: [Kubernetes]
      ifLost: As for `app.kubernetes.io/name`.
    - name: statefulset.kubernetes.io/pod-name
      object: member pods
      meaning: The name of the pod.
      writers: [Kubernetes]
      readers: [VoterService, ClientServices]
      ifLost: The member's own Services have no endpoint while it is missing.
    - name: controller-revision-hash
      object: member pods
      meaning: The StatefulSet's revision, by which Kubernetes counts `updatedReplicas`.
      writers: [Kubernetes, MetadataUpdates]
      readers: [Kubernetes, LiveObjects]
      ifLost: Written again if the member is up to date.
    - name: endpointslice.kubernetes.io/managed-by
      object: EndpointSlices
      meaning: The slice is not from Kubernetes' controller.
      writers: [StableAddressEndpointSlice, SourceNameRedirector]
      readers: [ClusterEventSources]
      ifLost: The operator's slice leaves its cache, and counts as missing.

- title: Annotations that users set
  kind: METADATA
  entries:
    - name: restart-at
      object: ZookeeperCluster; copied to pods
      writers: [user, RestartCommand, MemberTemplate]
      readers: [EnsembleMapper, LastRestartRequest]
      ifLost: The value in the pod template applies. An unfinished restart is withdrawn.
    - name: plan
      object: ZookeeperCluster
      writers: [user]
      readers: [EnsembleMapper]
      ifLost: Waiting changes continue, unless the spec requires approval.
    - name: approve
      object: ZookeeperCluster
      writers: [user, PlanCommand]
      readers: [EnsembleMapper]
      ifLost: The plan counts as not approved.
    - name: refuse-plaintext
      object: ZookeeperCluster
      writers: [user]
      readers: [TlsMapper]
      ifLost: The remaining restarts wait for the plaintext clients.
    - name: force-sasl-change
      object: ZookeeperCluster
      writers: [user]
      readers: [SaslRules]
      ifLost: The remaining restarts wait for the clients that they would lock out.
    - name: skip-admission-check
      object: ZookeeperCluster
      writers: [user]
      readers: [PodAdmissionCheck]
      ifLost: Restarts need a dry run again.
    - name: confirm-layout
      object: ZookeeperCluster
      writers: [user, AdoptionManifest]
      readers: [EnsembleMapper]
      ifLost: An adoption that has not started may wait for it.
    - name: renew-authorities
      object: ZookeeperCluster
      writers: [user]
      readers: [EnsembleMapper]
      ifLost: A step that has not begun is no longer requested.
    - name: restore
      object: ZookeeperCluster
      writers: [user, RestoreRequest]
      readers: [RequestStep, EnsembleMapper]
      ifLost: A waiting request is canceled. One that has begun its history is completed from `requests.json`.
    - name: recover-from
      object: ZookeeperCluster
      writers: [user, RecoverCommand]
      readers: [RequestStep, EnsembleMapper]
      ifLost: As for `restore`.
    - name: restart
      object: member pod
      writers: [user, RestartCommand]
      readers: [UserRequestReader]
      ifLost: The request is withdrawn.
    - name: replace
      object: member pod
      writers: [user, ReplaceCommand, RequestStore]
      readers: [UserRequestReader]
      ifLost: The request is withdrawn. If the whole pod is lost, the copy on the PVC applies.
    - name: canary
      object: member pod
      writers: [user]
      readers: [PodReader]
      ifLost: The canary check applies again.
    - name: kubectl.kubernetes.io/restartedAt
      object: pod template, pods
      meaning: The time of `kubectl rollout restart`.
      writers: [user]
      readers: [RestartMarkers]
      ifLost: On the template, the request is withdrawn. On a pod, that member restarts again.
    - name: rotate-at
      object: ZookeeperUser
      writers: [user]
      readers: [CredentialSource, LoginUpdate]
      ifLost: No rotation starts. One that has saved its next password finishes.
    - name: readmit-at
      object: ZookeeperUser
      writers: [user]
      readers: [LoginUpdate]
      ifLost: A revoked principal stays revoked. One that was readmitted stays usable.
    - name: revoke-at
      object: ZookeeperUser, ZookeeperCluster
      writers: [user]
      readers: [RevocationRule, AuthReader]
      ifLost: A request that has not started is withdrawn. A user's recorded revocations stay in force.
    - name: revoke-users
      object: ZookeeperZnode
      writers: [user]
      readers: [UserReferences]
      ifLost: Entries that a restore brings back are reported instead of removed.
    - name: allow-deletion
      object: any protected object
      writers: [user, InPlaceRollback]
      readers: [zookeeper-protection.yaml, CascadingDeletionDetector]
      ifLost: The object is protected again.

- title: Annotations of an ensemble's objects
  kind: METADATA
  entries:
    - name: common-metadata
      object: all except pods and PVCs
      meaning: Which labels and annotations come from `spec.commonMetadata`.
      writers: [CommonMetadata]
      readers: [LiveObjects, OwnedObjectMetadata]
      ifLost: Written again. Labels and annotations that left the spec meanwhile can stay on a Secret.
    - name: max-unavailable
      object: PDB
      meaning: The limit that the operator has applied, before any mutating webhook.
      writers: [DesiredResources]
      readers: [MutatedPdbWarning]
      ifLost: Written again.
    - name: reloader.stakater.com/ignore
      object: ConfigMaps and Secrets that members mount
      meaning: Reloader restarts no member when the operator changes the object.
      writers: [ObjectMetadata, MetadataUpdates]
      readers: [LiveObjects]
      ifLost: Written again.

- title: Annotations of member pods
  kind: METADATA
  entries:
    - name: revision
      object: pod, template; also restore trial, check and log archive pods
      meaning: The hash of the configuration and pod template.
      writers: [RevisionedPodTemplate, RestoreTrialPod, BackupPod, RestoreCheckPod, StorageCheckPod]
      readers: [PodReader, JobPodStatus, LogArchivePods, RestoreCheckScheduler, StorageChecker]
      ifLost: >-
        The pod counts as outdated, and is replaced. In an adopted ensemble, it also counts as a server from before the
        adoption.
    - name: bootstrap
      object: pod
      meaning: Whether the member may start with an empty database.
      writers: [BootstrapDecision]
      readers: [bootstrap.sh, PodReader]
      ifLost: An empty member of a new ensemble waits until the operator has answered again.
    - name: start-awaited
      object: pod
      meaning: The pod's age when the operator last prompted the kubelet.
      writers: [PodStartRetry]
      readers: [PodReader]
      ifLost: The operator prompts the kubelet once more if the start is still stuck.
    - name: init-containers
      object: pod, template
      meaning: The init containers from the spec.
      writers: [RevisionedPodTemplate]
      readers: [InjectedInitContainer]
      ifLost: A running init container that has since left the template counts as injected, so the stuck pod is not replaced.
    - name: sync-guard
      object: pod, template
      meaning: The server has the guard against ZOOKEEPER-2846.
      writers: [RevisionedPodTemplate]
      readers: [ExtensionFlags]
      ifLost: A voter restarts once if the ensemble needs the guard.
    - name: sync-guard-report
      object: pod, template
      meaning: An active guard shows in the server's metrics.
      writers: [RevisionedPodTemplate]
      readers: [ExtensionFlags, ProcessRules]
      ifLost: An inactive guard in this pod is not reported.
    - name: access-rules
      object: pod, template
      meaning: The pod has the code that enforces access rules.
      writers: [RevisionedPodTemplate]
      readers: [ExtensionFlags, ObservedPodTemplate]
      ifLost: The member restarts once if the ensemble needs access rules. No record is written until then.
    - name: version
      object: pod, template
      meaning: The ZooKeeper version that the pod was created for.
      writers: [RevisionedPodTemplate]
      readers: [PodReader, ObservedPodTemplate]
      ifLost: The pod's version counts as run only when its server reports it.
    - name: history
      object: pod, template
      meaning: The history that the pod expects in the membership ConfigMap.
      writers: [RevisionedPodTemplate, RecoveryRule]
      readers: [bootstrap.sh, ObservedPodTemplate]
      ifLost: >-
        A new pod does not wait for the kubelet's cache, and can start with the membership list from before a restore or
        recovery.
    - name: restore-source
      object: pod, template
      meaning: A fingerprint of how the pod restores `spec.restoreFrom`.
      writers: [RestoreTemplate]
      readers: [PodReader]
      ifLost: The pod of a new ensemble is recreated, unless its restore has succeeded or is in its first attempt.
    - name: tls
      object: pod, template
      meaning: The server's TLS stage.
      writers: [TlsTemplate]
      readers: [TlsStage]
      ifLost: >-
        The server counts as plaintext. The operator contacts it without TLS, and **the stage for new pods falls back to the one
        after plaintext**.
    - name: client-tls
      object: pod, template
      meaning: The server has `tls`, but accepts no TLS from clients (`None`), or is about to stop that (`Closing`).
      writers: [TlsTemplate]
      readers: [ClientTls]
      ifLost: The server counts as accepting TLS clients, so the operator may try to connect to its port 2281.
    - name: plaintext
      object: pod, template
      meaning: The server rejects plaintext sessions.
      writers: [RevisionedPodTemplate]
      readers: [PodReader, ObservedPodTemplate]
      ifLost: The server counts as accepting them, so its next restart first needs a count of its sessions.
    - name: sasl
      object: pod, template
      meaning: The server's SASL stage.
      writers: [AuthStage]
      readers: [AuthStage]
      ifLost: >-
        The server counts as having no SASL. Its write check uses no login, and its restart skips the check for locked-out
        clients.
    - name: sasl-mechanism
      object: pod, template
      meaning: The server's SASL mechanism.
      writers: [AuthStage]
      readers: [AuthPreconditions, SaslState]
      ifLost: The mechanism seems to change, so the operator reports `InvalidSpec`, and does not apply the spec.
    - name: member-certificate
      object: pod, template
      meaning: How the server uses the certificate from before an adoption.
      writers: [AuthStage]
      readers: [NextAuthStage]
      ifLost: The server counts as not using it. New pods can fall back by one stage.
    - name: member-login
      object: pod, template
      meaning: How the server uses the login from before an adoption.
      writers: [AuthStage]
      readers: [NextAuthStage]
      ifLost: As for `member-certificate`.
    - name: sasl-revision
      object: pod
      meaning: A change makes the kubelet update the mounted logins.
      writers: [SaslUsersSecret]
      readers: [Kubernetes]
      ifLost: Nothing; only its changes matter.
    - name: kubectl.kubernetes.io/default-container
      object: pod, template
      meaning: The container for `kubectl logs` and `kubectl exec`.
      writers: [RevisionedPodTemplate, JobPod]
      readers: [Kubernetes]
      ifLost: kubectl chooses the container.

- title: Annotations of PVCs
  kind: METADATA
  entries:
    - name: formed
      object: data PVC
      meaning: >-
        The configuration version in which the member is current. The client Service of a new ensemble also selects by this key,
        which no pod has.
      writers: [PvcRecords]
      readers: [DataPvcReader, FormationState]
      ifLost: >-
        Written again while the member is synced. The status, the membership ConfigMap, any other PVC and the data on the
        volumes each still prevent a bootstrap.
    - name: members
      object: data PVC
      meaning: The voters of that configuration, or of the bootstrap.
      writers: [PvcRecords]
      readers: [DataPvcReader, TopologyResolver]
      ifLost: >-
        Written again while the member is synced. If no PVC has it, and there is neither a leader nor a membership ConfigMap,
        the voters come from the spec.
    - name: left
      object: data and log PVC
      meaning: The configuration version in which the member had been removed, or its join canceled.
      writers: [PvcRecords]
      readers: [DataPvcReader, zookeeper-protection.yaml]
      ifLost: >-
        Written again while there is a leader, unless the spec needs the member. The membership list still keeps the member from
        using that data.
    - name: layout
      object: data PVC
      meaning: The log volume, first server ID and adoption with which the data was written.
      writers: [PvcRecords]
      readers: [DataPvcReader, RetainedPvcs]
      ifLost: >-
        Written again while the voter is synced and up to date. A recreated resource derives the log volume and first ID from
        the PVCs, but cannot check `spec.adopt`.
    - name: repair
      object: data PVC
      meaning: The pod whose data must be set aside, and the time of that decision.
      writers: [PvcRecords]
      readers: [DataPvcReader, DataRepairRule]
      ifLost: >-
        The operator forgets the repair, and its limit of one per hour. It starts a new one if the damaged member is still
        configured.
    - name: replace
      object: data PVC
      meaning: The UID of the pod that had the request.
      writers: [PvcRecords]
      readers: [DataPvcReader]
      ifLost: Copied again from that pod. If the pod is gone, the request is withdrawn.
    - name: access-rules
      object: data PVC
      meaning: "`required`: a copy of that key of the membership ConfigMap, for a recreated resource."
      writers: [PvcRecords]
      readers: [DataPvcReader, AccessRulesCheck]
      ifLost: Written again from the ConfigMap or from another PVC.
    - name: joined-pod
      object: data PVC
      meaning: The pod in which the member joined.
      writers: [PvcRecords]
      readers: [DataPvcReader, CanaryCheck]
      ifLost: The canary check makes no allowance for the elections of a joining member, and can stop a rollout.
    - name: restore-from
      object: data PVC
      meaning: The `spec.restoreFrom` with which the volume is in use.
      writers: [PvcRecords]
      readers: [DataPvcReader, RestoreConflictCheck]
      ifLost: Written again while there is a leader. Otherwise a resource with that field that loses all its other objects reports `RestoreRefused`.
    - name: created-for
      object: PVC, PVC template
      meaning: The resource and template that the PVC was created for.
      writers: [PvcSettings]
      readers: [PvcOrigin, InitialVolumes]
      ifLost: The operator keeps an unbound PVC with wrong settings, and prints the command to delete it.
    - name: settings
      object: PVC, PVC template
      meaning: Which labels, annotations and VolumeAttributesClass come from the spec.
      writers: [PvcSettings]
      readers: [PvcTemplates]
      ifLost: Written again. Labels and annotations that left the spec meanwhile stay on the PVC.

- title: Users and znodes
  kind: METADATA
  entries:
    - name: user
      object: label of a user's Secret
      meaning: The ZookeeperUser.
      writers: [SecretContent]
      readers: [UserReconciler, OwnedObjectMetadata]
      ifLost: Written again if the Secret has its owner reference; otherwise `NameConflict`.
    - name: made-for
      object: user's Secret, znode's ConfigMap
      meaning: The UID of the owner.
      writers: [OwnedObjectMetadata]
      readers: [OwnedObjectMetadata]
      ifLost: Written again, together with an owner reference that a user may have removed to keep the object.
    - name: login
      object: user's Secret
      meaning: The ACL identity of the credentials.
      writers: [LoginHistory]
      readers: [LoginHistory, ClaimedCredentials]
      ifLost: >-
        Derived again from the credentials. A password that is replaced at the same time is not recorded as a former login.
    - name: password-changed-at
      object: user's Secret
      meaning: When the Secret got these credentials.
      writers: [LoginHistory]
      readers: [LoginHistory, ClaimedCredentials]
      ifLost: >-
        Counts as 1970, so unrecorded logins get no grace period. Only the recorded fingerprints then reveal revoked
        credentials.
    - name: former-logins
      object: user's Secret
      meaning: The previous logins, and when each expires.
      writers: [LoginHistory]
      readers: [LoginHistory]
      ifLost: >-
        They stay in the ACLs until one day after the last change. For a user that was ever revoked, they are removed
        immediately.
    - name: former-digest
      object: user's Secret
      meaning: The previous login, as earlier releases stored it. A revocation clears it.
      writers: [LoginHistory]
      readers: [LoginHistory]
      ifLost: As for `former-logins`.
    - name: subject-suffix
      object: user's Secret
      meaning: Distinguishes certificates from revoked ones.
      writers: [LoginHistory]
      readers: [ClaimedCredentials]
      ifLost: Taken from the record of revocations. A certificate is issued again.
    - name: rotate-at
      object: user's Secret
      meaning: The last completed rotation.
      writers: [CredentialIssuer]
      readers: [CredentialIssuer]
      ifLost: The password or certificate rotates again if the ZookeeperUser still has the request.
    - name: revocation-started
      object: user's Secret
      meaning: The last revocation that was started.
      writers: [RevocationProgress]
      readers: [RevocationProgress]
      ifLost: "**The current credentials are revoked** if the ZookeeperUser still has the request."
    - name: revoke-at
      object: user's Secret
      meaning: The last completed revocation.
      writers: [RevocationProgress]
      readers: [RevocationProgress]
      ifLost: Written again when the ACLs contain only the current logins.
    - name: revoke
      object: finalizer of a ZookeeperUser
      meaning: The deletion must revoke the credentials. A namespaced installation does not use it.
      writers: [UserWriter]
      readers: [UserReconciler]
      ifLost: Added again. **A user that is deleted before that keeps its access**, which is reported.
    - name: issued-for
      object: ZookeeperUser
      meaning: The user's UID and ensemble, and then one line for each subtree that has had it in its ACLs.
      writers: [UserWriter]
      readers: [IssuedFor]
      ifLost: >-
        Written again from the spec and the current ZookeeperZnodes. **A deletion or a change of `clusterRef` before that revokes
        nothing.**
    - name: continues
      object: label of the Secrets `<name>-revoked-users-<number>` and `<name>-issued-users-<number>`
      meaning: The record that the Secret continues.
      writers: [AuthSecrets]
      readers: [RecordSecrets]
      ifLost: The operator no longer reads that Secret, and cannot add entries until you restore the label.
    - name: znode
      object: finalizer of a ZookeeperZnode
      meaning: The deletion must remove a quota or data.
      writers: [ZnodeFinalizer]
      readers: [ZnodeReconciler]
      ifLost: Added again. A deletion before that leaves the quota and the data in ZooKeeper.
    - name: znode
      object: label of a znode's ConfigMap
      meaning: The ZookeeperZnode.
      writers: [ZnodeConfigMap]
      readers: [ZnodeReconciler, OwnedObjectMetadata]
      ifLost: As for `user`.
    - name: owner
      object: znode's ConfigMap
      meaning: The owner of the subtree.
      writers: [ZnodeConfigMap]
      readers: [ZnodeSpecResolver]
      ifLost: Taken from the spec. An owner that was replaced meanwhile gets no grace period.
    - name: former-owners
      object: znode's ConfigMap
      meaning: The previous owners, and when the access of each ends.
      writers: [ZnodeConfigMap]
      readers: [ZnodeSpecResolver]
      ifLost: "Their remaining ACL entries count as not granted. They are reported, and removed only with `protect: Everything`."
    - name: granted
      object: znode's ConfigMap
      meaning: The users that have received permissions.
      writers: [ZnodeConfigMap]
      readers: [ZnodeSpecResolver]
      ifLost: >-
        Taken from the spec. **A user that left the spec meanwhile keeps its access**, except with `protect: Everything`. It is
        reported.
    - name: granted-below
      object: znode's ConfigMap
      meaning: The users whose permissions the operator has written below the root.
      writers: [ZnodeConfigMap]
      readers: [ZnodeSpecResolver]
      ifLost: "Without `protect: Everything`, **a user that leaves the spec keeps its access below the root**. It is reported."
    - name: certificates-since
      object: znode's ConfigMap
      meaning: Since when a certificate exists for each subject that has a grant.
      writers: [ZnodeConfigMap]
      readers: [CertificateHistory]
      ifLost: Starts again. The certificate of a user that was recreated before that is no longer reported.
    - name: former-users
      object: znode's ConfigMap
      meaning: The users and SASL logins that once had a grant. After an adoption, `*` stands for any user until its entries are removed.
      writers: [ZnodeConfigMap]
      readers: [AclPolicy]
      ifLost: ACL entries of deleted users are no longer recognized as those of ZookeeperUsers, and stay.
    - name: top-node
      object: znode's ConfigMap
      meaning: Whether the root znode was created or adopted.
      writers: [ZnodeConfigMap]
      readers: [ZnodeFacts]
      ifLost: Derived from `spec.adopt`. It decides only a status note, and how often the root is checked.
    - name: protect
      object: znode's ConfigMap
      meaning: The effective `spec.protect`, and whether an unset field means `Everything`.
      writers: [ZnodeConfigMap]
      readers: [ZnodeSpecResolver, ZnodeFacts]
      ifLost: "`Everything` if the status or the path's rule in the ensemble has it. Otherwise `Top`, as `Ready` reports."
    - name: deletion-check
      object: chart's extra users and znodes; label of its hooks
      meaning: The ensemble whose Helm hook decides about the deletion. It has no Java constant.
      writers: [extra-objects.yaml, deletion-checks.yaml]
      readers: [zookeeper-protection.yaml, deletion-checks.yaml]
      ifLost: >-
        The chart no longer checks the removal of that extra object, and the admission policies decide alone. A hook without the
        label is always admitted.

- title: Labels of backups
  kind: METADATA
  entries:
    - name: schedule
      object: ZookeeperBackup
      meaning: >-
        The schedule that created it. A new schedule has `status.firstBackupPending` until such a backup has completed. A schedule
        that loses its whole status counts as new.
      writers: [BackupScheduleReconciler]
      readers: [BackupPodLauncher, zookeeper-protection.yaml]
      ifLost: >-
        The resource counts as a manual backup, which the schedule neither reports nor deletes. The retention of stored files
        does not read the label.
    - name: backup-of
      object: backup, archive and restore pods
      meaning: The ensemble.
      writers: [BackupPodLauncher]
      readers: [OwnedPods, MembersNetworkPolicy]
      ifLost: The operator no longer sees the pod or its result, and the NetworkPolicy no longer admits it as a backup pod.
    - name: backup-claim
      object: pods that mount a backup PVC
      meaning: That PVC.
      writers: [BackupPvcAffinity]
      readers: [BackupPvcPlacement, Kubernetes]
      ifLost: Other pods are not steered to this pod's node, so they may be unable to attach the volume.
    - name: log-of
      object: log archive pods
      meaning: The schedule.
      writers: [BackupPod]
      readers: [Kubernetes, ClusterObjectReader]
      ifLost: >-
        The scheduler no longer keeps the next archive pod away from this one, and the restore of a recreated ensemble does not
        wait for it.
    - name: checked-storage
      object: annotation of a storage check pod; copied to the schedule's `status.checkedStorage` after a success
      meaning: The fingerprint of the storage.
      writers: [StorageChecker]
      readers: [StorageChecker]
      ifLost: The pod is replaced. Without the status, the storage is checked again unless it has a completed backup.

- title: Adoption, migration and pravega's resource
  kind: METADATA
  entries:
    - name: update-strategy
      object: source StatefulSet
      meaning: The original update strategy, during a restart.
      writers: [SourceRestart]
      readers: [SourceRestart, SourcePreparation]
      ifLost: The StatefulSet keeps `OnDelete`, and `adopt prepare` does not know that it was interrupted.
    - name: previous-owner
      object: source StatefulSet
      meaning: The deleted pravega resource.
      writers: [PravegaOwnership]
      readers: [PravegaOwnership]
      ifLost: A rollback asks you to recreate that resource from your own copy.
    - name: before-move
      object: source Service
      meaning: Its spec before the redirection.
      writers: [SourceNameRedirector]
      readers: [SourceNameRedirector]
      ifLost: The Service stays redirected, and a rollback does not restore it.
    - name: migrated-to
      object: label of kept source objects
      meaning: The ensemble that has replaced the source.
      writers: [OldRelease, Finish]
      readers: [zookeeper-protection.yaml, InPlaceRollback]
      ifLost: >-
        The old manifests can change or delete the object. If no Service has it, `adopt rollback` does not see that the
        migration is finished.
    - name: copied-for
      object: label of copied Secrets
      meaning: The ensemble for which `adopt start` copied credentials.
      writers: [CopiedCredentials]
      readers: [CopiedCredentials]
      ifLost: "`adopt start` refuses to overwrite the Secret. A rollback leaves it and its users behind."
    - name: statefulset-uid
      object: Secret `<name>-rollback`
      meaning: The StatefulSet whose objects are saved.
      writers: [RollbackSecretWriter]
      readers: [RollbackSecretWriter]
      ifLost: An unfinished adoption saves the objects again, including the changes that it has made.
    - name: ignore
      object: pravega's resource
      meaning: "[Leaves the resource alone](../how-to/solr-operator.md)."
      writers: [user, InPlaceRollback]
      readers: [PravegaReconciler]
      ifLost: The operator takes the ensemble over, also after a rollback.
    - name: spec
      object: pravega's resource
      meaning: "[Additional fields of the spec](../how-to/solr-operator.md)."
      writers: [user]
      readers: [DesiredCluster]
      ifLost: The operator applies the spec without these fields, **including any retention, TLS or SASL settings**.
    - name: enforce-acls
      object: pravega's resource
      meaning: "[Confirms that clients satisfy the ACLs](../how-to/solr-operator.md)."
      writers: [user]
      readers: [TakeoverCheck]
      ifLost: A takeover that has not begun is held if znodes have restrictive ACLs.
    - name: pravega-resource
      object: label of the owned ZookeeperCluster
      meaning: A pravega resource owns it.
      writers: [DesiredCluster]
      readers: [PravegaReconciler]
      ifLost: Written again if the resource has its owner reference; otherwise `NameConflict`.
    - name: root-owned-files
      object: owned ZookeeperCluster
      meaning: Root owns the files on the volumes.
      writers: [DesiredCluster]
      readers: [PravegaReconciler]
      ifLost: >-
        Unless a security context is set, members restart as a non-root user, and exit with code 45 if they cannot use their
        files.
    - name: pravega-commands
      object: owned ZookeeperCluster
      meaning: Members allow pravega's four-letter words.
      writers: [DesiredCluster]
      readers: [PravegaReconciler]
      ifLost: Members restart with Quorate's default commands, unless the resource lists its own.

- title: Membership ConfigMap
  kind: RECORD
  entries:
    - name: servers
      object: "`<name>-membership`"
      meaning: One server line for each member.
      writers: [MembershipConfigMap, RecoveryRule]
      readers: [start.sh, MembershipReader, RestoreJob]
      ifLost: >-
        Rebuilt from the leader, else from `members` on the PVCs, else from the StatefulSet or the spec. Until then, no member
        starts.
    - name: formed
      object: "`<name>-membership`"
      meaning: The ensemble has had a quorum.
      writers: [MembershipConfigMap]
      readers: [start.sh, MembershipReader, RestoreJob]
      ifLost: Rebuilt from a quorum, the status, the PVCs or the members' reports of their volumes.
    - name: history
      object: "`<name>-membership`"
      meaning: The restore or recovery that the volumes must belong to.
      writers: [RecoveryRule, MembershipConfigMap]
      readers: [bootstrap.sh, MembershipReader, RestoreJob]
      ifLost: >-
        With the whole ConfigMap, it is rebuilt from the pod template, except for ephemeral storage without a quorum. Otherwise
        **a listed member whose older volume returns is trusted**, and only `requests.json` keeps the last request from running
        again.
    - name: cluster-uid
      object: "`<name>-membership`"
      meaning: The UID of the resource.
      writers: [MembershipConfigMap]
      readers: [bootstrap.sh, RestoreJob]
      ifLost: Written again. Until then, a joining member that restarts may copy the data again.
    - name: version
      object: "`<name>-membership`"
      meaning: The ZooKeeper version that was last desired. Once it has taken effect, it stays if the spec names none.
      writers: [MembershipConfigMap]
      readers: [MembershipReader, PinnedVersion]
      ifLost: >-
        With the whole ConfigMap, the newest version of the members and pod templates applies. If only the key is lost, the
        newest version of the started pods applies, **but at least 3.9.5**.
    - name: previous-version
      object: "`<name>-membership`"
      meaning: The version to return to while `version` has not taken effect; `0.0.0` for a new ensemble.
      writers: [MembershipConfigMap]
      readers: [MembershipReader, PinnedVersion]
      ifLost: The version in `version` stays, as if a member had run it.
    - name: ran
      object: "`<name>-membership`"
      meaning: The oldest version that members last ran.
      writers: [MembershipConfigMap]
      readers: [MembershipReader, VersionRules]
      ifLost: Written again when a member responds. Until then, the upgrade path is not checked.
    - name: awaits-second-voter
      object: "`<name>-membership`"
      meaning: A new ensemble has one voter only because it restores `spec.restoreFrom`.
      writers: [MembershipConfigMap]
      readers: [MembershipReader, NewHistoryProgress]
      ifLost: Written again until the first quorum. After that, the second voter waits for an approval or a maintenance window.
    - name: admin-address
      object: "`<name>-membership`"
      meaning: The AdminServer listens only on loopback by default.
      writers: [MembershipConfigMap]
      readers: [MembershipReader, AdminAddressDefault]
      ifLost: >-
        With the whole ConfigMap, rebuilt from the pod templates. **If only the key is lost, new pods expose the AdminServer**,
        unless the spec sets its address.
    - name: access-rules
      object: "`<name>-membership`"
      meaning: "`wanted`: pods without the access rules restart. `required`: a member that cannot enforce them exits."
      writers: [MembershipConfigMap]
      readers: [MembershipReader, ClusterObjectReader, server.sh]
      ifLost: Written again from the PVCs, or when a user or owned znode is reconciled and all members enforce.
    - name: pod-users
      object: "`<name>-membership`"
      meaning: The platform assigns the user IDs.
      writers: [MembershipConfigMap]
      readers: [MembershipReader, AssignedUidPolicy]
      ifLost: >-
        With the whole ConfigMap, rebuilt from the pod template. If only the key is lost, the default becomes user 1000, which
        OpenShift rejects.
    - name: confirm-empty
      object: "`<name>-membership`"
      meaning: Members without data must exit.
      writers: [MembershipConfigMap]
      readers: [bootstrap.sh]
      ifLost: Written again. The operator keeps waiting for the confirmations.
    - name: connection-limits
      object: "`<name>-membership`"
      meaning: The connection limits of the spec.
      writers: [MembershipConfigMap]
      readers: [ConnectionLimits]
      ifLost: Written again. Servers keep their limits meanwhile.
    - name: count-plaintext
      object: "`<name>-membership`"
      meaning: Pods must log the sessions that a TLS change would close.
      writers: [MembershipConfigMap]
      readers: [certificates.sh]
      ifLost: Written again. The change waits while the count is unknown.
    - name: quarantine
      object: "`<name>-membership`"
      meaning: The volumes with divergent data.
      writers: [MemberRecords]
      readers: [start.sh, NextQuarantine, require-no-quarantine.sh]
      ifLost: >-
        Written again when a comparison proves the divergence. Until then, **the member serves divergent data after a restart**,
        and the CLI can copy it.
    - name: quarantine-released
      object: "`<name>-membership`"
      meaning: The cleared pods that still reject sessions.
      writers: [MemberRecords]
      readers: [QuarantineRule]
      ifLost: The operator omits the restart that ends the quarantine, so the pod stays unready.
    - name: spread-nodes
      object: "`<name>-membership`"
      meaning: The nodes of the voters' best placement.
      writers: [MemberRecords]
      readers: [NextSpread]
      ifLost: The current placement counts as the best, so no voter restarts to improve it.
    - name: spread-volumes
      object: "`<name>-membership`"
      meaning: The volumes in that placement.
      writers: [MemberRecords]
      readers: [NextSpread]
      ifLost: No volume is known to have moved, so no voter restarts to improve the placement.
    - name: spread-attempt-pod
      object: "`<name>-membership`"
      meaning: The pod that the last attempt restarts.
      writers: [MemberRecords]
      readers: [NextSpread]
      ifLost: A restart that did not help is repeated once.
    - name: spread-attempt-nodes
      object: "`<name>-membership`"
      meaning: The nodes before that attempt.
      writers: [MemberRecords]
      readers: [NextSpread]
      ifLost: As for `spread-attempt-pod`.
    - name: join-waiting
      object: "`<name>-membership`"
      meaning: The new pods that wait for their turn to join.
      writers: [JoinQueueSteps, MemberRecords]
      readers: [JoinQueueTemplate, ObservedState]
      ifLost: All waiting pods start as observers, and copy the leader's data simultaneously.
    - name: join-started
      object: "`<name>-membership`"
      meaning: When the turn of a waiting member came.
      writers: [JoinQueueSteps, MemberRecords]
      readers: [ObservedState, PodStartRetry]
      ifLost: The pod may notice its turn late, and its time in the queue counts toward its deadlines.

- title: Other records
  kind: RECORD
  entries:
    - name: requests.json
      object: ConfigMap `<name>-requests`
      meaning: The states of the restore, recovery and replace requests (I14).
      writers: [RequestStore]
      readers: [RequestStep, RequestRecords]
      ifLost: >-
        The latest restore or recovery is known from `history`. Any other annotation counts as new if its field manager has
        written the object within the last hour, so **an earlier or canceled restore can then run**, unless the resource is new.
    - name: spec.json
      object: ConfigMap `<name>-accepted-spec`
      meaning: The last accepted spec.
      writers: [AcceptedSpec]
      readers: [AcceptedSpec]
      ifLost: >-
        Written again for a valid spec. While an edit is rejected, certificates and the PDB stay current only if the rejected
        fields can be left out.
    - name: revisions.json
      object: ConfigMap `<name>-accepted-spec`
      meaning: The inputs of the revisions in use.
      writers: [AcceptedSpec]
      readers: [AcceptedSpec, RevisionChange]
      ifLost: Written again for the desired revisions. The message about an outdated pod cannot name the changed fields.
    - name: quorate-subtree-restores
      object: ConfigMap of this name
      meaning: One key for each of the last 100 subtree restores.
      writers: [RestoreRuns]
      readers: [RestoreReconciler]
      ifLost: >-
        Rebuilt from the existing ZookeeperRestores. **One that is recreated without its status runs again**; with `Replace`, it
        takes a backup first.
    - name: objects.json
      object: Secret `<name>-rollback`
      meaning: The objects from before an adoption.
      writers: [RollbackSecretWriter]
      readers: [SavedObjects]
      ifLost: "`adopt rollback` needs the old manifests in `--from-file`."
    - name: old-password-
      object: Secret `<name>-old-superuser-passwords`
      meaning: The previous superuser passwords, the oldest first. Removed once every member has the current one.
      writers: [SuperuserSessions]
      readers: [SuperuserReader]
      ifLost: Written again. If the operator restarts first, ACL changes and revocations wait for the members' restart.
    - name: revocations
      object: znode in `/zookeeper/quorate`; Secrets `<name>-revoked-users` and `<name>-revoked-users-<number>`
      meaning: >-
        The revoked credentials. The Secrets have one key for each user, with `departure` if a deletion has revoked it, `pending`
        until the revocation is in effect, and `readmitted` for SASL names that are usable again. The znode has up to 384 KiB of
        them. The Secrets `<name>-issued-users` and `<name>-issued-users-<number>` have the UID, login fingerprints and subtrees
        of each user that is not revoked yet.
      writers: [RevocationStore]
      readers: [RevocationStore, ClaimedCredentials, Registration]
      ifLost: >-
        Each copy repairs the other if the members enforce access rules or the ensemble has a ZookeeperZnode. Otherwise revoked
        users report `RevocationsMissing`, and **an older copy of a user's Secret becomes valid again** unless the members deny it.
        `<name>-issued-users` is written again without earlier passwords and subtrees, and **a namespaced installation does not
        revoke a user that is deleted before that**.
    - name: tenant-paths-
      object: prefix of znodes in `/zookeeper/quorate`
      meaning: The paths that a tenant keeps below a resource of the ensemble's namespace.
      writers: [SubtreeWriter]
      readers: [CompetingZnodes]
      ifLost: Rebuilt from the ages of the resources. A tenant's resource that is younger than the outer one gets `PathTaken`.
    - name: access/subtrees
      object: znodes in `/zookeeper/quorate`
      meaning: The rule that the members enforce for the path of a ZookeeperZnode (`Open`, `Top` or `Everything`).
      writers: [SubtreeWriter]
      readers: [AccessRecords]
      ifLost: Written again for existing resources. **The open znodes of a deleted resource become accessible.**
    - name: step-published-at
      object: Secret `<name>-ca`
      meaning: When applications got the current step of a CA rotation.
      writers: [CertificateWriter]
      readers: [EnsembleCas]
      ifLost: The 30 days until the next step count from the members' certificate, which can only postpone that step.
    - name: removed-client-ca
      object: Secret `<name>-ca`
      meaning: The client CA that a rotation has removed, until no member trusts it.
      writers: [EnsembleCas]
      readers: [EnsembleCas, TlsReader]
      ifLost: The rotation is reported as complete, although **members can accept old certificates for some minutes**.
    - name: members-only
      object: Secret `<name>-ca`
      meaning: No client has received these CAs yet.
      writers: [EnsembleCas]
      readers: [EnsembleCas]
      ifLost: A certificate in a new `spec.tls.certificate` counts as a change of CA, and waits for applications.

- title: Files on the volumes
  kind: FILE
  entries:
    - name: myid
      object: data and log volume
      meaning: The server ID.
      writers: [start.sh, RestoreJob]
      readers: [foreign-data.sh, start.sh, ZooKeeper]
      ifLost: On the data volume, the member rejoins. On the log volume, it is written again.
    - name: version-2/
      object: data and log volume
      meaning: The database.
      writers: [ZooKeeper, RestoreJob]
      readers: [ZooKeeper, start.sh]
      ifLost: The member rejoins.
    - name: version-2/snapshot.<zxid>
      object: data volume
      meaning: A snapshot.
      writers: [ZooKeeper, RestoreJob]
      readers: [ZooKeeper, set-aside.sh]
      ifLost: Without any snapshot, the member rejoins.
    - name: version-2/log.<zxid>
      object: log volume, else data volume
      meaning: A transaction log.
      writers: [ZooKeeper]
      readers: [ZooKeeper, foreign-data.sh]
      ifLost: >-
        The scripts check only that the folder exists. **Without its newest logs, the only voter serves older data, and reports
        no error.**
    - name: version-2/acceptedEpoch
      object: data volume
      meaning: The highest epoch that the server has accepted.
      writers: [ZooKeeper, bootstrap.sh, RestoreJob]
      readers: [ZooKeeper, bootstrap.sh, RestoreJob]
      ifLost: ZooKeeper derives it from the last zxid, and exits if that is below `currentEpoch`.
    - name: version-2/currentEpoch
      object: data volume
      meaning: The epoch of the last leader that the server synced with.
      writers: [ZooKeeper, bootstrap.sh, RestoreJob]
      readers: [ZooKeeper, RecoveredSessions]
      ifLost: ZooKeeper derives it from the last zxid.
    - name: version-2/recoveryEpoch
      object: data volume
      meaning: The next start must close all sessions.
      writers: [bootstrap.sh]
      readers: [RecoveredSessions]
      ifLost: Sessions survive the recovery, so **a client may not notice that its lock was among the lost writes**.
    - name: version-2/restored
      object: data volume
      meaning: The ID of the last `restore FILE`.
      writers: [upload-backup.sh]
      readers: [FileRestore]
      ifLost: A command that is still waiting wrongly reports that nothing was restored.
    - name: version-2/restored-from
      object: data volume
      meaning: The fingerprint of that file.
      writers: [upload-backup.sh]
      readers: [FileRestore]
      ifLost: A repeated command does not recognize that the file is already restored.
    - name: initialize
      object: log volume, else data volume
      meaning: Allows an empty database for one start.
      writers: [start.sh]
      readers: [ZooKeeper]
      ifLost: Written again at the next start if the bootstrap is still allowed.
    - name: conf/
      object: data volume
      meaning: The configuration and the markers below.
      writers: [start.sh, RestoreJob]
      readers: [start.sh]
      ifLost: The member rejoins. A voter of an adopted ensemble without a `history` instead starts with the membership list.
    - name: conf/zoo.cfg
      object: data volume
      meaning: The configuration of the last start.
      writers: [start.sh]
      readers: [ZooKeeper, foreign-data.sh, probe.sh]
      ifLost: >-
        Written at each start. That start **cannot detect a missing log volume**, so only the operator's check of the PVCs is
        left.
    - name: conf/logback.xml
      object: data volume
      meaning: The logging configuration.
      writers: [start.sh]
      readers: [ZooKeeper]
      ifLost: Written at each start.
    - name: conf/zoo.cfg.dynamic
      object: data volume
      meaning: The servers with which a member bootstraps or joins.
      writers: [start.sh, bootstrap.sh]
      readers: [ZooKeeper]
      ifLost: Written at each such start.
    - name: conf/zoo.cfg.dynamic.<version>
      object: data volume
      meaning: A committed dynamic configuration.
      writers: [ZooKeeper, bootstrap.sh, RestoreJob]
      readers: [start.sh, ZooKeeper]
      ifLost: The newest complete one applies. Without one that names the member, it rejoins.
    - name: conf/zoo.cfg.dynamic.next
      object: data volume
      meaning: A proposed dynamic configuration.
      writers: [ZooKeeper]
      readers: [ZooKeeper, start.sh]
      ifLost: The server starts without knowing that proposal.
    - name: conf/started-as
      object: data volume
      meaning: How the member last started, and for which resource it was joining.
      writers: [start.sh, bootstrap.sh, RestoreJob]
      readers: [start.sh, bootstrap.sh, DiskSpaceReclaimer]
      ifLost: >-
        A current member writes it again. An unfinished join may start over, and the files of an unfinished bootstrap count as
        data. A restore frees no space.
    - name: conf/history
      object: data volume
      meaning: The history that the data belongs to.
      writers: [bootstrap.sh, RestoreJob]
      readers: [bootstrap.sh, RestoreJob, restart-for-history.sh]
      ifLost: >-
        The member rejoins. The only member repeats a recovery with its current data; after a restore, it exits with code 43.
    - name: conf/not-served-yet
      object: data volume
      meaning: The current data has never served.
      writers: [set-aside.sh, RestoreJob, probe-loop.sh]
      readers: [set-aside.sh, DiskSpaceReclaimer]
      ifLost: "**Set-aside data can be deleted for age or space although it may be the last usable copy.**"
    - name: conf/no-client-ports
      object: data volume
      meaning: Server lines without a client port are valid.
      writers: [client-port.sh]
      readers: [client-port.sh]
      ifLost: >-
        Written again if the membership list has such a line. Otherwise configurations with such lines count as incomplete.
    - name: conf/restored
      object: data volume
      meaning: The UID of the resource for which a backup was restored.
      writers: [RestoreJob]
      readers: [RestoreJob]
      ifLost: Until the ensemble has formed, a new pod rejects the volume as that of an earlier resource, and changes nothing.
    - name: conf/restore-result
      object: data volume
      meaning: What was restored, and whether the archive had newer data.
      writers: [RestoreJob]
      readers: [RestoreJob]
      ifLost: A later pod does not report the result.
    - name: set-aside-<time>/
      object: data and log volume
      meaning: Data that was replaced.
      writers: [set-aside.sh, RestoreJob]
      readers: [set-aside.sh, list-databases.sh]
      ifLost: The current data is not affected, but **a recovery cannot return to that data**.
    - name: set-aside-<time>/used-by
      object: data volume
      meaning: The recovery that is putting this data back.
      writers: [set-aside.sh]
      readers: [set-aside.sh]
      ifLost: An interrupted recovery that has moved a part of the data exits with code 43, and deletes nothing.
    - name: to-restore/
      object: data volume
      meaning: An uploaded backup.
      writers: [upload-backup.sh]
      readers: [bootstrap.sh]
      ifLost: The member keeps its data, and the command reports that nothing was restored.
    - name: taking-up/
      object: data volume
      meaning: An uploaded backup that is being installed.
      writers: [bootstrap.sh]
      readers: [bootstrap.sh]
      ifLost: As for `to-restore/`. If the previous data is already set aside, the member exits with code 43.
    - name: restoring/
      object: data volume
      meaning: The work directory of a restore.
      writers: [RestoreJob]
      readers: [RestoreJob]
      ifLost: The restore starts over. If it had already moved its database into place, a new ensemble rejects the volume.

- title: Files that last as long as the pod
  kind: FILE
  entries:
    - name: quorate-bootstrapped
      object: run directory
      meaning: This pod has bootstrapped.
      writers: [start.sh]
      readers: [start.sh]
      ifLost: >-
        One wipe of the volume in this pod goes unreported. Until `formed` reaches the pod, **the wiped member can bootstrap
        again**.
    - name: quorate-wipe-told
      object: run directory
      meaning: The empty disk was reported.
      writers: [start.sh]
      readers: [start.sh]
      ifLost: The member exits with code 47 once more.
    - name: quorate-history-checked
      object: run directory
      meaning: This pod has waited for its history.
      writers: [bootstrap.sh]
      readers: [bootstrap.sh]
      ifLost: The next start can wait again, for up to three minutes.
    - name: quorate-awaited-history
      object: run directory
      meaning: The member waits for the first member of this history.
      writers: [set-aside.sh]
      readers: [restart-for-history.sh]
      ifLost: "`kubectl zk recover` sees this member as done only when it has joined."
    - name: quorate-quarantined
      object: run directory
      meaning: The server has started in quarantine.
      writers: [start.sh]
      readers: [probe.sh]
      ifLost: The pod becomes ready although the server rejects sessions. Written at each start.
    - name: quorate-tls-alone
      object: run directory
      meaning: The server has no plaintext port.
      writers: [client-port.sh]
      readers: [probe.sh, tools.sh]
      ifLost: The readiness probe fails until the next start.
    - name: quorate-log-level
      object: run directory
      meaning: The folder for the requests of `kubectl zk log-level`, and the server's responses.
      writers: [start.sh, LogLevelRequests, log-level.sh]
      readers: [LogLevelRequests, log-level.sh]
      ifLost: The command reports that the member needs a restart.
    - name: quorate-relays-client-port
      object: run directory
      meaning: The relay has the client port on localhost.
      writers: [tools.sh]
      readers: [probe.sh]
      ifLost: The liveness probe misses a reconfiguration that moves the port to all addresses.
    - name: quorate-reported-ready
      object: run directory
      meaning: When the readiness probe last succeeded.
      writers: [probe-loop.sh]
      readers: [probe-loop.sh]
      ifLost: The next probe returns at its first success.
    - name: quorate-exiting
      object: run directory
      meaning: The server has stopped, and the container is about to exit.
      writers: [server.sh]
      readers: [probe-loop.sh]
      ifLost: The readiness probe dies with the container, which the kubelet reports as an `Unhealthy` event.
    - name: quorate-unreadable-snapshots
      object: run directory
      meaning: ZooKeeper's warnings about snapshots.
      writers: [snapshot-appender.xml.txt]
      readers: [server.sh]
      ifLost: The termination message may not name the damaged snapshot.
    - name: quorate-tls/
      object: run directory
      meaning: Copies of the certificates.
      writers: [certificates.sh]
      readers: [ZooKeeper]
      ifLost: Copied again within 10 seconds.
    - name: quorate-jaas.conf
      object: run directory
      meaning: The combined JAAS file.
      writers: [auth.sh]
      readers: [ZooKeeper]
      ifLost: Written at each start.
    - name: quorate-extension.jar
      object: run directory
      meaning: The member extension.
      writers: [server.sh]
      readers: [ZooKeeper]
      ifLost: Written at each start.
    - name: quorate-tools/zookeeper-env.sh
      object: run directory
      meaning: With the other files of its folder, the settings of `zkServer.sh status` and `zkCli.sh`.
      writers: [tools.sh]
      readers: [ZooKeeper]
      ifLost: These tools lack their settings until the next start.
    - name: quorate-restored
      object: run directory
      meaning: This pod has restored the backup.
      writers: [RestoreJob]
      readers: [RestoreJob]
      ifLost: If the volume is emptied too while this is the only member, the init container can restore the backup again.
    - name: restore/
      object: run directory
      meaning: The downloaded backup.
      writers: [RestoreJob]
      readers: [RestoreJob]
      ifLost: The next attempt downloads it again.
    - name: last-crash.hprof
      object: "`/logs`"
      meaning: The newest heap dump.
      writers: [server.sh]
      readers: [user]
      ifLost: The crash can no longer be analyzed.
