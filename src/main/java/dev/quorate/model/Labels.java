package dev.quorate.model;

import java.util.Map;
import java.util.TreeMap;

/** Label and annotation keys, and the label sets that select the objects of one cluster. */
public final class Labels {
  public static final String GROUP = "zookeeper.quorate.dev";
  public static final String MANAGER = "quorate";

  /** Option of kubectl without which Flux removes an annotation that is not in Git. */
  public static final String KEPT_BY_FLUX = "--field-manager=flux-client-side-apply";

  public static final String NAME = "app.kubernetes.io/name";
  public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
  public static final String SLICE_MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
  public static final String COMPONENT = "app.kubernetes.io/component";
  public static final String CLUSTER = GROUP + "/cluster";
  public static final String ROLE = GROUP + "/role";

  /** Pod annotation: the revision of the configuration and template that the pod was made from. */
  public static final String REVISION = GROUP + "/revision";

  /**
   * Pod annotation: {@code "true"} when its member may begin with an empty database, {@code
   * "false"} when an ensemble has formed on a volume of any member.
   */
  public static final String BOOTSTRAP = GROUP + "/bootstrap";

  /** Pod annotation: for how long its server's start had been awaited when it was last retried. */
  public static final String START_AWAITED = GROUP + "/start-awaited";

  /** Pod annotation: how far its server speaks TLS ({@link TlsStage}); absent in plaintext. */
  public static final String TLS = GROUP + "/tls";

  /** Pod annotation: {@code "refused"} when its server ends sessions in plaintext. */
  public static final String PLAINTEXT = GROUP + "/plaintext";

  public static final String REFUSED = "refused";

  /** Claim annotation: the config version (hex) in which the member of this volume is current. */
  public static final String FORMED = GROUP + "/formed";

  /** Claim annotation: with which {@code spec.restoreFrom} the volume is in use. */
  public static final String RESTORE_FROM = GROUP + "/restore-from";

  /** Claim annotation: the ids of the voters of that configuration, for example {@code 1,2,3}. */
  public static final String MEMBERS = GROUP + "/members";

  /** Claim annotation: the config version (hex) in which the member of this volume had left. */
  public static final String LEFT = GROUP + "/left";

  /** Claim: uid of the pod whose member's data is to be set aside, and when that was decided. */
  public static final String REPAIR = GROUP + "/repair";

  /** Annotation on the resource: a new value restarts the ensemble, member by member. */
  public static final String RESTART_AT = GROUP + "/restart-at";

  /** Annotation on the resource: {@code "true"} has the next change wait until it is approved. */
  public static final String PLAN = GROUP + "/plan";

  /** Annotation on the resource: the hash of the plan that a person approves. */
  public static final String APPROVE = GROUP + "/approve";

  /** Annotation on the resource: {@code "true"} refuses plaintext although clients still use it. */
  public static final String REFUSE_PLAINTEXT = GROUP + "/refuse-plaintext";

  /** Annotation on the resource: at this time, the next step to other authorities may be taken. */
  public static final String RENEW_AUTHORITIES = GROUP + "/renew-authorities";

  /**
   * Annotation on the resource: the member from whose data the ensemble goes on when a majority is
   * lost for good. Each value is acted on once; what follows the name tells one from another.
   */
  public static final String RECOVER_FROM = GROUP + "/recover-from";

  /**
   * Annotation on the resource: the backup below {@code spec.restoreFrom} that the ensemble goes
   * back to. Each value is acted on once, as above.
   */
  public static final String RESTORE = GROUP + "/restore";

  /** Annotation on a user: a new value makes a new password or certificate. */
  public static final String ROTATE_AT = GROUP + "/rotate-at";

  /** Label of a Secret: the user whom it is for. */
  public static final String USER = GROUP + "/user";

  /** Label of a ConfigMap: the znode that it leads to. */
  public static final String ZNODE = GROUP + "/znode";

  /** Label of a pod that takes a backup: the ensemble whose data it copies. */
  public static final String BACKUP_OF = GROUP + "/backup-of";

  /** Label of a pod that has a volume with backups: the claim. */
  public static final String BACKUP_CLAIM = GROUP + "/backup-claim";

  /** On pods that store transactions: the name of their schedule. */
  public static final String LOG_OF = GROUP + "/log-of";

  /** Label of a backup: the schedule that it is one of. */
  public static final String SCHEDULE = GROUP + "/schedule";

  /**
   * Annotation on a member's pod: {@code "true"} replaces the member and its volume. On the claim:
   * uid of the pod on which that was wished, which may be gone by now.
   */
  public static final String REPLACE = GROUP + "/replace";

  /** Annotation on a member's pod: {@code "true"} restarts this member when that is safe. */
  public static final String RESTART = GROUP + "/restart";

  /** Annotation on the pod that runs a new revision first: {@link #ACCEPTED} lets others follow. */
  public static final String CANARY = GROUP + "/canary";

  public static final String ACCEPTED = "accepted";

  /** What a StatefulSet labels each of its pods with: the pod's own name. */
  public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

  /** What {@code kubectl rollout restart} writes into a StatefulSet's template. */
  public static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

  /** The container that {@code kubectl logs} and {@code exec} mean where none is named. */
  public static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

  private Labels() {}

  /** What selects every object of a cluster. */
  public static Map<String, String> cluster(String cluster) {
    var labels = new TreeMap<String, String>();
    labels.put(MANAGED_BY, MANAGER);
    labels.put(CLUSTER, cluster);
    return labels;
  }

  /** What every object of a cluster carries. */
  public static Map<String, String> object(String cluster) {
    var labels = new TreeMap<>(cluster(cluster));
    labels.put(NAME, "zookeeper");
    labels.put(COMPONENT, "server");
    return labels;
  }

  /** What selects the members of one role, and nothing that could ever change. */
  public static Map<String, String> members(String cluster, Role role) {
    var labels = new TreeMap<>(cluster(cluster));
    labels.put(ROLE, role.label());
    return labels;
  }

  /** What the operator puts on members of a role, and on their volumes. */
  public static Map<String, String> member(String cluster, Role role) {
    var labels = new TreeMap<>(object(cluster));
    labels.putAll(members(cluster, role));
    return labels;
  }
}
