package dev.quorate.tenant.acl;

import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.walk.TreeWalk;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of a {@link TreeWalk}: the state of a subtree's ACLs after the walk updated them. It
 * also determines when the next walk is due, and describes the result as a Protected condition.
 *
 * @param aclUsers the users in the ACLs, with the logins that the ACLs contain
 * @param descendants the number of znodes below the subtree's root
 * @param worldWritable the znodes that every client may change
 * @param worldReadable the znodes that every client may read but not change
 * @param hasMixedLogins whether a user has several logins, so that znodes created with one login
 *     need ACL entries for the others
 * @param complete whether every ACL was updated
 */
public record TreeWalkResult(
    DesiredSubtree tree,
    SortedMap<String, UserIdentity> aclUsers,
    int descendants,
    OpenZnodes worldWritable,
    OpenZnodes worldReadable,
    Ungranted ungranted,
    boolean hasMixedLogins,
    boolean complete,
    Instant finishedAt,
    Duration duration) {
  private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(5);
  private static final Duration PROTECT_ALL_INTERVAL = Duration.ofMinutes(1);
  private static final Duration ROTATION_INTERVAL = Duration.ofSeconds(10);

  /** Limits walking to about one fiftieth of the time. */
  private static final int PAUSE_FACTOR = 50;

  /** Limits walking to about one tenth of the time while ACL updates are urgent. */
  private static final int URGENT_PAUSE_FACTOR = 10;

  /** An empty subtree is walked again after a quarter of the time for which it has been known. */
  private static final int EMPTY_BACKOFF_DIVISOR = 4;

  private static final Duration MIN_EMPTY_INTERVAL = Duration.ofSeconds(10);

  public TreeWalkResult {
    aclUsers = Collections.unmodifiableSortedMap(new TreeMap<>(aclUsers));
  }

  /** The entries that the spec does not grant, before and after the walk, and their users. */
  public record Ungranted(
      UngrantedEntries found, UngrantedEntries remaining, RemainingAccess users) {}

  /**
   * A number of znodes that are open to every client.
   *
   * @param example the path of one of them; empty if there is none
   */
  public record OpenZnodes(int count, String example) {
    public static final OpenZnodes NONE = new OpenZnodes(0, "");

    public OpenZnodes plus(String path) {
      return new OpenZnodes(count + 1, count == 0 ? path : example);
    }

    /** Rounds down to one significant digit, so that the status rarely changes. */
    private String describeCount() {
      if (count == 1) {
        return "1 znode is";
      }
      int step = 1;
      while (count / step >= 10) {
        step *= 10;
      }
      return (step == 1 ? count : "more than " + (count / step * step - 1)) + " znodes are";
    }
  }

  /** Returns whether this walk has applied the given desired state to every ACL. */
  public boolean isCurrentFor(DesiredSubtree desired, UserIdentities userIdentities) {
    return complete
        && tree.equals(desired)
        && Stream.concat(desired.aclPolicy().grantedUsers(), ungranted.users().departed().stream())
            .allMatch(name -> userIdentities.find(name).isEmpty() || aclUsers.containsKey(name))
        && aclUsers.entrySet().stream()
            .allMatch(
                user -> userIdentities.find(user.getKey()).equals(Optional.of(user.getValue())));
  }

  /** Returns a copy that forces a new walk, because the data has been replaced. */
  public TreeWalkResult markIncomplete() {
    return new TreeWalkResult(
        tree,
        aclUsers,
        descendants,
        worldWritable,
        worldReadable,
        ungranted,
        hasMixedLogins,
        /* complete= */ false,
        finishedAt,
        duration);
  }

  /**
   * Returns when to walk again if this result is not current: immediately if the desired state has
   * changed, for example for a pending password, and after a pause if this walk was incomplete.
   */
  public Instant earliestRetryTime() {
    return complete ? Instant.EPOCH : finishedAt.plus(duration);
  }

  /**
   * Returns when the next periodic walk is due. Walks repeat because applications keep creating
   * znodes. An application often starts soon after its path was created, so a new, empty subtree is
   * walked more often.
   *
   * @param firstWalk when the first walk of this subtree ended
   */
  public Instant nextWalkTime(Instant firstWalk) {
    var backoff = Duration.between(firstWalk, finishedAt).dividedBy(EMPTY_BACKOFF_DIVISOR);
    var early = finishedAt.plus(Collections.max(List.of(MIN_EMPTY_INTERVAL, backoff)));
    return descendants == 0 && early.isBefore(regularWalkTime()) ? early : regularWalkTime();
  }

  /**
   * Returns whether walks must repeat even if the members keep others out: new znodes need the
   * entries of further users or logins, or the status reports entries that may be removed by hand.
   */
  public boolean needsRepeating() {
    return hasMixedLogins
        || !tree.aclPolicy().protectsAll()
        || !tree.aclPolicy().access().isEmpty()
        || !tree.aclPolicy().previousOwners().isEmpty()
        || !ungranted.users().equals(RemainingAccess.NONE);
  }

  public boolean hasOpenZnodes() {
    return worldWritable.count() + worldReadable.count() > 0;
  }

  private Instant regularWalkTime() {
    if (hasMixedLogins) {
      return afterPause(ROTATION_INTERVAL, URGENT_PAUSE_FACTOR);
    }
    return tree.aclPolicy().protectsAll()
        ? afterPause(PROTECT_ALL_INTERVAL, URGENT_PAUSE_FACTOR)
        : afterPause(DEFAULT_INTERVAL, PAUSE_FACTOR);
  }

  private Instant afterPause(Duration minimum, int factor) {
    return finishedAt.plus(Collections.max(List.of(minimum, duration.multipliedBy(factor))));
  }

  /** Returns whether entries that the desired state removes may exist despite this walk. */
  public boolean isOutdatedFor(DesiredSubtree desired) {
    return desired.aclPolicy().otherUsers().areRemoved()
        && !(complete
            && tree.history().equals(desired.history())
            && tree.aclPolicy().hasSameGrantsAs(desired.aclPolicy()));
  }

  /** Returns the condition Protected of a subtree that only its ACLs protect. */
  public ConditionValue protectedCondition() {
    return withGaps(openZnodesCondition(), ungranted.remaining());
  }

  /**
   * Returns the condition Protected of a subtree in which the members also check the root's ACL.
   *
   * @param atRoot the entries of that ACL that the spec does not grant
   */
  public ConditionValue gatedCondition(UngrantedEntries atRoot) {
    var text =
        "the members deny every request below %s that the ACL of that znode does not allow"
            .formatted(tree.path());
    var exception =
        tree.neighbors().nestedPaths().isEmpty() ? "" : ", except in nested ZookeeperZnodes";
    return withGaps(ConditionValue.ofTrue(Reason.AS_EXPECTED, text + exception), atRoot);
  }

  /** Adds unchecked nested paths, and then ungranted entries or else the previous owners. */
  private ConditionValue withGaps(ConditionValue base, UngrantedEntries remaining) {
    var condition = base;
    var requested = tree.neighbors().requestedPaths();
    if (!requested.isEmpty()) {
      var gap =
          "a ZookeeperZnode that is not ready requests %s, so that path is not checked; correct or delete that resource"
              .formatted(Collections.min(requested));
      condition = withGap(condition, ConditionValue.ofFalse(Reason.OPEN_NODES, gap));
    }
    var previousOwners =
        tree.aclPolicy().previousOwners().stream()
            .filter(name ->
                SubtreeOwnership.isUser(name) && !tree.aclPolicy().access().containsKey(name))
            .filter(name -> !UserIdentity.revoked(name).equals(aclUsers.get(name)))
            .toList();
    if (remaining.isEmpty() && previousOwners.isEmpty()) {
      return condition;
    }
    var text =
        remaining.isEmpty()
            ? "previous owners keep their access for one day: %s; to limit it now, add them to spec.access"
                .formatted(String.join(", ", previousOwners))
            : "ACLs contain identities that the spec does not name: %s; add them to spec.access, or remove their entries"
                .formatted(remaining.describe());
    return withGap(condition, ConditionValue.ofFalse(Reason.UNGRANTED_ACCESS, text));
  }

  /** Adds a further cause to a Protected condition. */
  public static ConditionValue withGap(ConditionValue condition, ConditionValue gap) {
    return condition.isTrue()
        ? gap
        : condition.withMessage(condition.message() + "; " + gap.message());
  }

  private ConditionValue openZnodesCondition() {
    boolean isWritable = worldWritable.count() > 0;
    var open = isWritable ? worldWritable : worldReadable;
    if (open.count() > 0) {
      return ConditionValue.ofFalse(
          Reason.OPEN_NODES,
          "%s %s by any client (world:anyone), for example %s; set spec.protect to Everything"
              .formatted(
                  open.describeCount(), isWritable ? "writable" : "readable", open.example()));
    }
    return ConditionValue.ofTrue(
        Reason.AS_EXPECTED,
        (descendants == 0
                ? "at the last check, the path had no children, and its ACL granted nothing to world:anyone"
                : "at the last check, no ACL granted access to world:anyone")
            + "; znodes that clients have created since then may be open");
  }
}
