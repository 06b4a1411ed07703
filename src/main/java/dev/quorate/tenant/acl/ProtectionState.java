package dev.quorate.tenant.acl;

import dev.quorate.api.ZnodeProtection;
import dev.quorate.api.ZookeeperZnode;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The effective {@code spec.protect} of a subtree, which also decides what an unset field means.
 * Removing the field from a manifest never lowers the protection.
 */
public enum ProtectionState {
  /**
   * Only the top znode is protected unless the spec has Everything. Adopted paths and those of
   * earlier releases start in this state.
   */
  TOP,

  /** Like {@link #TOP}, but an unset field means {@link #EVERYTHING} once there is an owner. */
  DEFERRED,

  /** The whole subtree is protected. */
  EVERYTHING;

  /** Parses an annotation value. Earlier releases wrote none. */
  public static ProtectionState parse(String text) {
    return Stream.of(values()).filter(state -> state.text().equals(text)).findFirst().orElse(TOP);
  }

  /**
   * Returns the state of a resource that gets its path. An adoption opens nothing that the members
   * protect, and an empty znode that is not adopted counts as new, because its ACL is replaced.
   *
   * @param isEmpty whether the path has neither data nor children
   */
  public static ProtectionState initial(
      ZookeeperZnode znode, boolean exists, boolean isEmpty, PathRules rules) {
    if (rules.isGated()) {
      return EVERYTHING;
    }
    boolean isAdopted = exists && (!isEmpty || Boolean.TRUE.equals(znode.getSpec().adopt()));
    return isAdopted ? TOP : DEFERRED;
  }

  /** Corrects a lost or outdated saved state if the members or the status show Everything. */
  public ProtectionState recover(ZookeeperZnode znode, PathRules rules) {
    boolean isReported =
        znode.getStatus() != null && znode.getStatus().protect() == ZnodeProtection.EVERYTHING;
    return rules.hasOwnGate() || (this == TOP && isReported) ? EVERYTHING : this;
  }

  /** Returns the annotation value. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  public ZnodeProtection effective() {
    return this == EVERYTHING ? ZnodeProtection.EVERYTHING : ZnodeProtection.TOP;
  }

  /**
   * Returns the state after a valid spec is applied. By default, the clients of a subtree that had
   * no owner get their grace period first.
   *
   * @param requested the value of {@code spec.protect}; null if it is unset
   */
  public ProtectionState next(ZnodeProtection requested, SubtreeOwnership ownership, Instant now) {
    boolean isStillOpen =
        ownership.unexpiredPreviousOwners(now).contains(SubtreeOwnership.EVERYBODY);
    boolean isWanted =
        requested == null
            ? this == EVERYTHING || (this == DEFERRED && !isStillOpen)
            : requested == ZnodeProtection.EVERYTHING;
    if (isWanted && ownership.hasUserOwner()) {
      return EVERYTHING;
    }
    return this == TOP ? TOP : DEFERRED;
  }
}
