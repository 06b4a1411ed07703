package dev.quorate.tenant.acl;

import dev.quorate.tenant.credential.UserIdentity;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the walks have found out about a subtree.
 *
 * @param lastResult the result of the last walk; empty before the first walk
 * @param isCurrent whether that walk applied the current desired state
 * @param failure why a later walk failed
 * @param nextWalkTime when the next walk is due
 */
public record WalkStatus(
    Optional<TreeWalkResult> lastResult,
    boolean isCurrent,
    Optional<String> failure,
    Instant nextWalkTime) {

  /** Returns the result of the last walk if it applied the current desired state. */
  public Optional<TreeWalkResult> currentResult() {
    return isCurrent ? lastResult : Optional.empty();
  }

  /** Returns the deleted or replaced users that the last walk has left in the ACLs. */
  public RemainingAccess remainingAccess() {
    return lastResult.map(result -> result.ungranted().users()).orElse(RemainingAccess.NONE);
  }

  /**
   * Returns the users in the ACLs, each with the logins that all of its ACLs are known to contain.
   */
  public SortedMap<String, UserIdentity> logins() {
    var logins = new TreeMap<String, UserIdentity>();
    lastResult.ifPresent(result -> logins.putAll(result.aclUsers()));
    logins.replaceAll((_, user) -> isCurrent ? user : user.withoutLogins());
    return logins;
  }
}
