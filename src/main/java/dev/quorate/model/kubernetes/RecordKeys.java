package dev.quorate.model.kubernetes;

import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.RevisionInputs;
import dev.quorate.model.spec.NewHistoryRequest;

/**
 * The keys under which the operator keeps its records in ConfigMaps, Secrets and znodes. Each is
 * named after its value, and has an entry in {@code docs/development/stored-state.md}.
 */
public final class RecordKeys {
  // The membership ConfigMap

  /** One server line per member. */
  public static final String SERVERS = "servers";

  /** Whether the ensemble has ever had a serving quorum. */
  public static final String FORMED = "formed";

  /**
   * The marker of the history that the data on the volumes must belong to. See {@link
   * NewHistoryRequest}.
   */
  public static final String HISTORY = "history";

  /** A new ensemble restores {@code spec.restoreFrom}, and has yet to get its second voter. */
  public static final String AWAITS_SECOND_VOTER = "awaits-second-voter";

  /**
   * The AdminServer address that the ensemble was created with. Absent if the AdminServer was
   * reachable from other pods at that time.
   */
  public static final String ADMIN_ADDRESS = "admin-address";

  /** The {@link AccessRulesStage}; absent for {@code NONE}. */
  public static final String ACCESS_RULES = "access-rules";

  /** Makes each member without data exit, which proves that it is empty. */
  public static final String CONFIRM_EMPTY = "confirm-empty";

  /** The connection limits of the spec. Running members adopt higher ones. */
  public static final String CONNECTION_LIMITS = "connection-limits";

  /** Makes pods report the number of plaintext client sessions. */
  public static final String COUNT_PLAINTEXT = "count-plaintext";

  /** The UID of the resource, which distinguishes clusters with the same name. */
  public static final String CLUSTER_UID = "cluster-uid";

  /**
   * The ZooKeeper version that the spec last specified, or the default at the time the cluster was
   * created.
   */
  public static final String VERSION = "version";

  /** The version to return to, as long as {@link #VERSION} has not taken effect. */
  public static final String PREVIOUS_VERSION = "previous-version";

  /** The oldest ZooKeeper version among the members when a member last responded. */
  public static final String RAN = "ran";

  /** How the ensemble's pods get their user ID; absent if the operator sets it. */
  public static final String POD_USERS = "pod-users";

  /** The volume of each member whose data differs from that of the majority. */
  public static final String QUARANTINE = "quarantine";

  /** The pods whose quarantine has ended, and that reject sessions until they restart. */
  public static final String QUARANTINE_RELEASED = "quarantine-released";

  /** The node of each voter in the best placement that the voters have had. */
  public static final String SPREAD_NODES = "spread-nodes";

  /** The volume of each voter in the placement of {@link #SPREAD_NODES}. */
  public static final String SPREAD_VOLUMES = "spread-volumes";

  /** The pod that the last attempt to spread the voters restarts. */
  public static final String SPREAD_ATTEMPT_POD = "spread-attempt-pod";

  /** The node of each voter before the last attempt to spread the voters. */
  public static final String SPREAD_ATTEMPT_NODES = "spread-attempt-nodes";

  /** The pods of the {@link JoinQueue} that must not start their server yet. */
  public static final String JOIN_WAITING = "join-waiting";

  /** When the turn of each member of the {@link JoinQueue} came. */
  public static final String JOIN_STARTED = "join-started";

  // Other records

  /** Requests ConfigMap: the history of the requests that discard data. */
  public static final String REQUESTS_JSON = "requests.json";

  /** Accepted spec ConfigMap: the last spec that passed validation and the preconditions. */
  public static final String SPEC_JSON = "spec.json";

  /** Rollback Secret: a JSON array of the objects as they were before an adoption. */
  public static final String OBJECTS_JSON = "objects.json";

  /** The prefix of the numbered keys in the Secret of old superuser passwords. */
  public static final String OLD_PASSWORD = "old-password-";

  /** The name of the ConfigMap that has one key for each subtree restore of a namespace. */
  public static final String QUORATE_SUBTREE_RESTORES = "quorate-subtree-restores";

  /** The name of the znode with a copy of the record of revoked credentials. */
  public static final String REVOCATIONS = "revocations";

  /** The prefix of the znodes that list the paths which a tenant keeps below another resource. */
  public static final String TENANT_PATHS = "tenant-paths-";

  /** The parent of the znodes with the rule of each subtree. */
  public static final String SUBTREES = "access/subtrees";

  /** Accepted spec ConfigMap: the {@link RevisionInputs} by revision. */
  public static final String REVISIONS_JSON = "revisions.json";

  // The CA Secret

  /** When applications got the current step of a CA rotation; empty until then. */
  public static final String STEP_PUBLISHED_AT = "step-published-at";

  /** The name of the client CA that a rotation has removed; empty once no member trusts it. */
  public static final String REMOVED_CLIENT_CA = "removed-client-ca";

  /** Entry of the CA Secret: {@code "true"} until clients first get these CAs. */
  public static final String MEMBERS_ONLY = "members-only";

  private RecordKeys() {}
}
