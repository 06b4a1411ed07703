package dev.quorate.model.kubernetes;

import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.CommonMetadata;
import dev.quorate.model.spec.PvcSettings;
import java.util.Map;
import java.util.TreeMap;

/**
 * All of Quorate's label, annotation and finalizer keys, and the label sets that select the objects
 * of one ensemble. Each key is named after its value, and has an entry in {@code
 * docs/development/stored-state.md}.
 */
public final class Labels {
  public static final String GROUP = "zookeeper.quorate.dev";
  public static final String MANAGER = "quorate";

  /** The kubectl option that prevents Flux from removing an annotation that is not in Git. */
  public static final String FLUX_FIELD_MANAGER_OPTION = "--field-manager=flux-client-side-apply";

  // Labels of the objects of an ensemble

  /** The application: {@code zookeeper}, or {@code quorate} for the operator itself. */
  public static final String NAME = "app.kubernetes.io/name";

  /** {@link #MANAGER} on the objects that the operator watches. */
  public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

  /** Distinguishes the operator's EndpointSlices from those of Kubernetes. */
  public static final String SLICE_MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

  /** {@code server} or {@code backup}. */
  public static final String COMPONENT = "app.kubernetes.io/component";

  /** The name of the ZookeeperCluster. */
  public static final String CLUSTER = GROUP + "/cluster";

  /** The {@link Role} of a member. Pods without it are not members. */
  public static final String ROLE = GROUP + "/role";

  /** The label in which a StatefulSet stores the name of each pod. */
  public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

  /** The label in which a StatefulSet stores the revision of its template for each pod. */
  public static final String CONTROLLER_REVISION_HASH = "controller-revision-hash";

  // Annotations of the objects of an ensemble

  /** The record of {@link CommonMetadata}. */
  public static final String COMMON_METADATA = GROUP + "/common-metadata";

  /** PDB annotation: the value that the operator has applied, before any mutating webhook. */
  public static final String MAX_UNAVAILABLE = GROUP + "/max-unavailable";

  /** {@code "true"} keeps Stakater's Reloader from restarting the pods that mount the object. */
  public static final String RELOADER_IGNORE = "reloader.stakater.com/ignore";

  // ZookeeperCluster

  /** Annotation on the cluster resource: a new value triggers a rolling restart. */
  public static final String RESTART_AT = GROUP + "/restart-at";

  /** Annotation on the cluster resource: {@code "true"} makes the next change wait for approval. */
  public static final String PLAN = GROUP + "/plan";

  /** Annotation on the cluster resource: the hash of the plan that the user approves. */
  public static final String APPROVE = GROUP + "/approve";

  /**
   * Annotation on the cluster resource: {@code "true"} disables plaintext even if clients still use
   * it.
   */
  public static final String REFUSE_PLAINTEXT = GROUP + "/refuse-plaintext";

  /**
   * Annotation on the cluster resource: {@code "true"} requires or disables SASL even if that locks
   * out clients.
   */
  public static final String FORCE_SASL_CHANGE = GROUP + "/force-sasl-change";

  /**
   * Annotation on the cluster resource: {@code "true"} replaces pods without a dry run of the new
   * pod.
   */
  public static final String SKIP_ADMISSION_CHECK = GROUP + "/skip-admission-check";

  /**
   * Annotation on the cluster resource: {@code "true"} adopts servers that do not report their
   * directories.
   */
  public static final String CONFIRM_LAYOUT = GROUP + "/confirm-layout";

  /**
   * Annotation on the cluster resource: the time at which the next step of a CA rotation may be
   * performed.
   */
  public static final String RENEW_AUTHORITIES = GROUP + "/renew-authorities";

  /**
   * Annotation on the cluster resource: the member whose data the ensemble recovers from after a
   * permanent loss of the majority. Each value is processed once; a suffix after the member's name
   * distinguishes repeated requests.
   */
  public static final String RECOVER_FROM = GROUP + "/recover-from";

  /**
   * Annotation on the cluster resource: the backup in {@code spec.restoreFrom} to restore in place.
   * Each value is processed once, as for {@link #RECOVER_FROM}.
   */
  public static final String RESTORE = GROUP + "/restore";

  /** Annotation on any protected object: {@code "true"} allows its deletion. */
  public static final String ALLOW_DELETION = GROUP + "/allow-deletion";

  // Member pods

  /**
   * Annotation on a member's pod: {@code "true"} replaces the member and its volume. On a PVC, the
   * value is the UID of the pod that had the request; that pod may no longer exist.
   */
  public static final String REPLACE = GROUP + "/replace";

  /** Annotation on a member's pod: {@code "true"} restarts this member as soon as it is safe. */
  public static final String RESTART = GROUP + "/restart";

  /**
   * Annotation on the canary, the first pod with a new revision: {@link #ACCEPTED} lets the rollout
   * continue.
   */
  public static final String CANARY = GROUP + "/canary";

  public static final String ACCEPTED = "accepted";

  /**
   * Pod annotation: the revision of the configuration and pod template that the pod was created
   * from.
   */
  public static final String REVISION = GROUP + "/revision";

  /**
   * Pod annotation: {@code "true"} if the member may start with an empty database, {@code "false"}
   * if the volume of any member belongs to an ensemble that has formed.
   */
  public static final String BOOTSTRAP = GROUP + "/bootstrap";

  /**
   * Pod annotation: how long the operator had waited for the server to start when it last retried
   * the start.
   */
  public static final String START_AWAITED = GROUP + "/start-awaited";

  /** Pod annotation: the init containers that come from the pod template in the spec. */
  public static final String INIT_CONTAINERS = GROUP + "/init-containers";

  /** Pod annotation: present if the server runs with the guard against ZOOKEEPER-2846. */
  public static final String SYNC_GUARD = GROUP + "/sync-guard";

  /** Pod annotation: present if an active sync guard shows in the server's metrics. */
  public static final String SYNC_GUARD_REPORT = GROUP + "/sync-guard-report";

  /**
   * Pod annotation: present if the pod has the code that enforces access rules. Data PVC
   * annotation: {@code required} once members must not start without that enforcement.
   */
  public static final String ACCESS_RULES = GROUP + "/access-rules";

  /** Pod annotation: the ZooKeeper version that the pod was created for. */
  public static final String VERSION = GROUP + "/version";

  /** Pod annotation: the restore or recovery that the pod expects in the membership ConfigMap. */
  public static final String HISTORY = GROUP + "/history";

  /** Pod annotation: a fingerprint of how the pod restores {@code spec.restoreFrom}. */
  public static final String RESTORE_SOURCE = GROUP + "/restore-source";

  /** Pod annotation: the server's {@link TlsStage}; absent for plaintext. */
  public static final String TLS = GROUP + "/tls";

  /** Pod annotation: the server's {@link ClientTls}; absent if {@link #TLS} implies it. */
  public static final String CLIENT_TLS = GROUP + "/client-tls";

  /** Pod annotation: {@code "refused"} if the server rejects plaintext sessions. */
  public static final String PLAINTEXT = GROUP + "/plaintext";

  public static final String REFUSED = "refused";

  /** Pod annotation: the server's {@link AuthStage.Sasl} stage; absent without SASL. */
  public static final String SASL = GROUP + "/sasl";

  /** Pod annotation: the SASL mechanism of the server. */
  public static final String SASL_MECHANISM = GROUP + "/sasl-mechanism";

  /** Pod annotation: the server's {@link AuthStage.PreviousCertificate} stage. */
  public static final String MEMBER_CERTIFICATE = GROUP + "/member-certificate";

  /** Pod annotation: the server's {@link AuthStage.PreviousLogin} stage. */
  public static final String MEMBER_LOGIN = GROUP + "/member-login";

  /**
   * Pod annotation: the last revision of the SASL logins. A change makes the kubelet update the
   * pod's Secret volumes immediately.
   */
  public static final String SASL_REVISION = GROUP + "/sasl-revision";

  /**
   * The annotation that {@code kubectl rollout restart} adds to the pod template of a StatefulSet.
   */
  public static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

  /**
   * The annotation that selects the default container for {@code kubectl logs} and {@code kubectl
   * exec}.
   */
  public static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

  // PVCs

  /**
   * PVC annotation: the version (hex) of the dynamic configuration in which this PVC's member is a
   * current member.
   */
  public static final String FORMED = GROUP + "/formed";

  /**
   * PVC annotation: the IDs of the voters in the configuration of {@link #FORMED}, for example
   * {@code 1,2,3}. Without {@link #FORMED}, these are the voters that were allowed to bootstrap.
   */
  public static final String MEMBERS = GROUP + "/members";

  /**
   * PVC annotation: the version (hex) of the dynamic configuration in which this PVC's member had
   * been removed.
   */
  public static final String LEFT = GROUP + "/left";

  /** PVC annotation: the {@link DataLayout} with which a voter has written its volumes. */
  public static final String LAYOUT = GROUP + "/layout";

  /**
   * PVC annotation: the UID of the pod whose data must be set aside, and the time of that decision.
   */
  public static final String REPAIR = GROUP + "/repair";

  /** PVC annotation: the UID of the pod in which the member joined the running ensemble. */
  public static final String JOINED_POD = GROUP + "/joined-pod";

  /** PVC annotation: the {@code spec.restoreFrom} with which the volume is in use. */
  public static final String RESTORE_FROM = GROUP + "/restore-from";

  /** PVC annotation: the {@link PvcOrigin}, which the PVC gets from its volumeClaimTemplate. */
  public static final String CREATED_FOR = GROUP + "/created-for";

  /** PVC annotation: the record of {@link PvcSettings}. */
  public static final String SETTINGS = GROUP + "/settings";

  // ZookeeperUser and its Secret

  /** Annotation on a ZookeeperUser: a new value rotates the password or certificate. */
  public static final String ROTATE_AT = GROUP + "/rotate-at";

  /**
   * Annotation on a ZookeeperUser or on the cluster resource: a new value ends the user's
   * credentials or the replaced Kerberos service keys, without a grace period.
   */
  public static final String REVOKE_AT = GROUP + "/revoke-at";

  /** Annotation on a ZookeeperUser: a new value makes its revoked Kerberos principal usable. */
  public static final String READMIT_AT = GROUP + "/readmit-at";

  /** Label of a Secret: the record of revoked or issued users that did not fit into one Secret. */
  public static final String CONTINUES = GROUP + "/continues";

  /** The finalizer of a ZookeeperUser whose deletion revokes its credentials. */
  public static final String REVOKE = GROUP + "/revoke";

  /**
   * Annotation on a ZookeeperUser that its deletion revokes: its UID, its ensemble and its
   * subtrees.
   */
  public static final String ISSUED_FOR = GROUP + "/issued-for";

  /** Secret label: the ZookeeperUser that the Secret belongs to. */
  public static final String USER = GROUP + "/user";

  /**
   * Annotation on the Secret of a user or the ConfigMap of a znode: the UID of the owner. It
   * distinguishes an object left by an earlier resource, which needs a new owner reference, from an
   * object whose owner reference a user removed in order to keep it.
   */
  public static final String MADE_FOR = GROUP + "/made-for";

  /** Secret annotation: the ACL identity of the current credentials. */
  public static final String LOGIN = GROUP + "/login";

  /** Secret annotation: when the Secret got its current credentials. */
  public static final String PASSWORD_CHANGED_AT = GROUP + "/password-changed-at";

  /** Secret annotation: the previous logins, each with the end of its grace period. */
  public static final String FORMER_LOGINS = GROUP + "/former-logins";

  /**
   * The annotation in which earlier releases stored the previous login. Its grace period starts at
   * the time of the change.
   */
  public static final String FORMER_DIGEST = GROUP + "/former-digest";

  /** Secret annotation: what distinguishes the user's certificates from revoked ones. */
  public static final String SUBJECT_SUFFIX = GROUP + "/subject-suffix";

  /** Secret annotation: the last {@link #REVOKE_AT} request that was started. */
  public static final String REVOCATION_STARTED = GROUP + "/revocation-started";

  // ZookeeperZnode and its ConfigMap

  /** The finalizer of a ZookeeperZnode whose deletion requires cleanup in the ensemble. */
  public static final String ZNODE_FINALIZER = GROUP + "/znode";

  /** Annotation on a znode's ConfigMap: since when each granted subject has had a certificate. */
  public static final String CERTIFICATES_SINCE = GROUP + "/certificates-since";

  /** Annotation on a ZookeeperZnode: deleted or replaced users that lose their access to it. */
  public static final String REVOKE_USERS = GROUP + "/revoke-users";

  /** ConfigMap label: the ZookeeperZnode that the ConfigMap belongs to. */
  public static final String ZNODE = GROUP + "/znode";

  /** ConfigMap annotation: the owner of the subtree. */
  public static final String OWNER = GROUP + "/owner";

  /** ConfigMap annotation: the previous owners, each with the end of its grace period. */
  public static final String FORMER_OWNERS = GROUP + "/former-owners";

  /** ConfigMap annotation: the users to whom the operator has granted permissions. */
  public static final String GRANTED = GROUP + "/granted";

  /** ConfigMap annotation: the users whose permissions the operator has written below the root. */
  public static final String GRANTED_BELOW = GROUP + "/granted-below";

  /** ConfigMap annotation: the users and SASL logins that once had a grant. */
  public static final String FORMER_USERS = GROUP + "/former-users";

  /** ConfigMap annotation: whether the operator created or adopted the root znode. */
  public static final String TOP_NODE = GROUP + "/top-node";

  /** ConfigMap annotation: the effective value of spec.protect, and what an unset field means. */
  public static final String PROTECT = GROUP + "/protect";

  // Backups and their pods

  /** Label of a ZookeeperBackup: the schedule that created it. */
  public static final String SCHEDULE = GROUP + "/schedule";

  /** Label of a backup pod: the ensemble whose data it copies. */
  public static final String BACKUP_OF = GROUP + "/backup-of";

  /** Label of a pod that mounts a PVC with backups: identifies that PVC. */
  public static final String BACKUP_CLAIM = GROUP + "/backup-claim";

  /** Label of a pod that archives the transaction log: the name of its backup schedule. */
  public static final String LOG_OF = GROUP + "/log-of";

  /** Annotation of a pod that checks the storage of a schedule: the fingerprint of that storage. */
  public static final String CHECKED_STORAGE = GROUP + "/checked-storage";

  // Objects of an adoption or migration

  /** StatefulSet annotation: the original update strategy, until the source has restarted. */
  public static final String UPDATE_STRATEGY = GROUP + "/update-strategy";

  /** StatefulSet annotation: the deleted pravega resource, for a rollback. */
  public static final String PREVIOUS_OWNER = GROUP + "/previous-owner";

  /** The annotation that holds a Service's original spec. */
  public static final String BEFORE_MOVE = GROUP + "/before-move";

  /** The admission policy zookeeper-protect-migrated guards the objects with this label. */
  public static final String MIGRATED_TO = GROUP + "/migrated-to";

  /** Marks the Secrets that {@code adopt start} has created, with the name of the cluster. */
  public static final String COPIED_FOR = GROUP + "/copied-for";

  /** Annotation on the rollback Secret: the StatefulSet whose objects it holds. */
  public static final String STATEFULSET_UID = GROUP + "/statefulset-uid";

  // A pravega resource and the ZookeeperCluster that it owns

  /**
   * Annotation on a pravega resource: {@code "true"} makes the operator leave that resource alone.
   */
  public static final String IGNORE = GROUP + "/ignore";

  /** Annotation on a pravega resource: YAML that is merged into the spec of the owned cluster. */
  public static final String SPEC = GROUP + "/spec";

  /**
   * Annotation on a pravega resource: {@code "true"} confirms that its clients have the credentials
   * that the ACLs require.
   */
  public static final String ENFORCE_ACLS = GROUP + "/enforce-acls";

  /** Label that selects the owned clusters. */
  public static final String PRAVEGA_RESOURCE = GROUP + "/pravega-resource";

  /** Annotation on an owned cluster: it has taken over volumes whose files belong to root. */
  public static final String ROOT_OWNED_FILES = GROUP + "/root-owned-files";

  /**
   * Annotation on an owned cluster: its members allow pravega's four-letter words. Older clusters
   * lack it, because changing the commands restarts the members.
   */
  public static final String PRAVEGA_COMMANDS = GROUP + "/pravega-commands";

  private Labels() {}

  /** Returns the labels that select all objects of a cluster. */
  public static Map<String, String> clusterSelector(String cluster) {
    var labels = new TreeMap<String, String>();
    labels.put(MANAGED_BY, MANAGER);
    labels.put(CLUSTER, cluster);
    return labels;
  }

  /** Returns the labels that all objects of a cluster have. */
  public static Map<String, String> commonLabels(String cluster) {
    var labels = new TreeMap<>(clusterSelector(cluster));
    labels.put(NAME, "zookeeper");
    labels.put(COMPONENT, "server");
    return labels;
  }

  /**
   * Returns the labels that select the members with one role. They contain only values that never
   * change.
   */
  public static Map<String, String> roleSelector(String cluster, Role role) {
    var labels = new TreeMap<>(clusterSelector(cluster));
    labels.put(ROLE, role.label());
    return labels;
  }

  /** Returns the labels of the pods and PVCs of the members with one role. */
  public static Map<String, String> memberLabels(String cluster, Role role) {
    var labels = new TreeMap<>(commonLabels(cluster));
    labels.putAll(roleSelector(cluster, role));
    return labels;
  }
}
