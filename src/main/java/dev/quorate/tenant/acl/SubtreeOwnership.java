package dev.quorate.tenant.acl;

import dev.quorate.tenant.credential.GracePeriod;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The current owner of a subtree and its previous owners. A previous owner keeps its permissions
 * for one day, so that applications have time to switch to the credentials of the new owner.
 *
 * @param owner a user name, {@link #EVERYBODY} or {@link #OTHERS}; empty if no owner was saved
 * @param previousOwners the previous owners, each with the end of its grace period
 */
public record SubtreeOwnership(String owner, SortedMap<String, Instant> previousOwners) {
  /** The placeholder for a subtree without an owner, in which every client has all permissions. */
  public static final String EVERYBODY = "everybody";

  /**
   * The placeholder for the identities in ACLs that existed before the operator managed the
   * subtree.
   */
  public static final String OTHERS = "others";

  public static final SubtreeOwnership UNKNOWN =
      new SubtreeOwnership("", Collections.emptySortedMap());

  public SubtreeOwnership {
    previousOwners = Collections.unmodifiableSortedMap(new TreeMap<>(previousOwners));
  }

  /** Creates the ownership of a subtree without previous owners. */
  public static SubtreeOwnership of(String owner) {
    return new SubtreeOwnership(owner, Collections.emptySortedMap());
  }

  static boolean isUser(String owner) {
    return !owner.isEmpty() && !owner.equals(EVERYBODY) && !owner.equals(OTHERS);
  }

  /** Returns whether {@link #owner} is a user and not a placeholder. */
  public boolean hasUserOwner() {
    return isUser(owner);
  }

  /**
   * Returns a copy with a new owner. The grace period restarts for all previous owners that are
   * still in the ACLs, because their applications now have to switch to this owner. Identities in
   * adopted ACLs are not scheduled for removal.
   */
  public SubtreeOwnership withOwner(String next, Instant now) {
    if (owner.equals(next)) {
      return this;
    }
    var all = new TreeMap<>(previousOwners);
    if (!owner.isEmpty() && !owner.equals(OTHERS)) {
      all.put(owner, now);
    }
    all.remove(next);
    all.replaceAll((_, _) -> now.plus(GracePeriod.LENGTH));
    return new SubtreeOwnership(next, all);
  }

  /**
   * Schedules the removal of the root znode's existing ACL entries, which no spec has granted.
   *
   * @param users those of the identities that are ZookeeperUsers; the owner replaces them in all
   *     ACLs
   */
  public SubtreeOwnership withExpiringUnmanaged(Collection<String> users, Instant now) {
    var all = new TreeMap<>(previousOwners);
    all.put(OTHERS, now.plus(GracePeriod.LENGTH));
    users.forEach(user -> all.put(user, now.plus(GracePeriod.LENGTH)));
    return new SubtreeOwnership(owner, all);
  }

  /** Returns a copy in which the grace period of the given previous owners has ended. */
  public SubtreeOwnership withExpired(Collection<String> names, Instant now) {
    var all = new TreeMap<>(previousOwners);
    all.replaceAll((name, end) -> names.contains(name) && end.isAfter(now) ? now : end);
    return new SubtreeOwnership(owner, all);
  }

  /**
   * Returns the previous owners that still have permissions. None expires while no user owns the
   * subtree, because no owner could take over their znodes.
   */
  SortedSet<String> unexpiredPreviousOwners(Instant now) {
    return previousOwners.entrySet().stream()
        .filter(entry -> !hasUserOwner() || entry.getValue().isAfter(now))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the previous owners whose grace period has ended. */
  SortedSet<String> expiredOwners(Instant now) {
    var expired = new TreeSet<>(previousOwners.keySet());
    expired.removeAll(unexpiredPreviousOwners(now));
    return expired;
  }

  /**
   * Returns a copy without the expired owners. Call it after they have been removed from all ACLs.
   */
  SubtreeOwnership withoutExpiredOwners(Instant now) {
    var remaining = new TreeMap<>(previousOwners);
    remaining.keySet().removeAll(expiredOwners(now));
    return new SubtreeOwnership(owner, remaining);
  }
}
