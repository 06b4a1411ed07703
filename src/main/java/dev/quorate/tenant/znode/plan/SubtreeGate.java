package dev.quorate.tenant.znode.plan;

import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.PathRules;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.SubtreeRule;
import dev.quorate.tenant.acl.WalkStatus;
import java.util.Optional;

/**
 * Chooses the {@link SubtreeRule} that the members enforce for a path. With Open, only the ACLs
 * apply. Top also keeps clients from deleting a top-level root. Everything is a <em>gate</em>: the
 * members deny each request in the subtree that the root's ACL does not allow. Existing data is
 * gated only after a walk has found no identities that the spec does not name, because the gate
 * would lock them out. Each choice is empty if the recorded rule stays.
 *
 * @param enforcement whether the members check rules (active), and no request avoids that
 *     (complete)
 * @param recorded the rules that the ensemble's data has now
 */
public record SubtreeGate(AccessEnforcement enforcement, PathRules recorded, DesiredSubtree tree) {

  /** Returns whether the members keep others out of the subtree without any scan. */
  public boolean isClosed() {
    return enforcement.isComplete() && recorded.hasOwnGate();
  }

  /**
   * Chooses the rule for a valid spec.
   *
   * @param isUnused whether the root has neither children nor entries that the spec does not grant
   * @param isLifted whether the spec has {@code protect: Top}
   */
  public Optional<SubtreeRule> forValidSpec(WalkStatus walk, boolean isUnused, boolean isLifted) {
    if (!tree.ownership().hasUserOwner()) {
      // Adopted data without an owner keeps its ACLs, and also its gate unless the spec lifts it.
      boolean keepsAcls = tree.ownership().owner().equals(SubtreeOwnership.OTHERS);
      return keepsAcls && recorded.isGated() && !isLifted
          ? Optional.empty()
          : change(SubtreeRule.OPEN);
    }
    boolean locksOutNoClient = recorded.isGated() || isUnused || hasOnlyKnownClients(walk);
    return change(
        tree.aclPolicy().protectsAll() && locksOutNoClient
            ? SubtreeRule.EVERYTHING
            : SubtreeRule.TOP);
  }

  /**
   * Chooses the rule of the last valid spec, which is missing after a restore of older data, or
   * when the enforcement starts. A rejected spec lifts nothing.
   */
  public Optional<SubtreeRule> forRejectedSpec(WalkStatus walk, ProtectionState state) {
    if (recorded.isGated()) {
      return Optional.empty();
    }
    if (!tree.ownership().hasUserOwner()) {
      return change(recorded.own().orElse(SubtreeRule.OPEN));
    }
    boolean isWanted = state == ProtectionState.EVERYTHING && hasOnlyKnownClients(walk);
    return change(isWanted ? SubtreeRule.EVERYTHING : SubtreeRule.TOP);
  }

  /**
   * Chooses the rule for a path to which a different resource has priority. If a child of the root
   * belongs to that resource, the root's ACL grants no Delete, so a gate would forbid every
   * deletion in the subtree. That gate is lifted as soon as a walk has left no open znodes.
   */
  public Optional<SubtreeRule> forContestedPath(WalkStatus walk) {
    boolean isScanned = walk.currentResult().filter(result -> !result.hasOpenZnodes()).isPresent();
    return recorded.hasOwnGate() && tree.hasGuardedRoot() && isScanned
        ? change(SubtreeRule.TOP)
        : Optional.empty();
  }

  /** A nested resource that does not have its path yet may have clients that no walk reports. */
  private boolean hasOnlyKnownClients(WalkStatus walk) {
    return tree.neighbors().requestedPaths().isEmpty()
        && walk.currentResult()
            .filter(result -> result.ungranted().remaining().isEmpty())
            .isPresent();
  }

  /**
   * A gate that exists can be changed even while the enforcement is not known to be active, because
   * members may be enforcing it.
   */
  private Optional<SubtreeRule> change(SubtreeRule rule) {
    boolean mayWrite = enforcement.isActive() || recorded.isGated();
    return mayWrite && !recorded.own().equals(Optional.of(rule))
        ? Optional.of(rule)
        : Optional.empty();
  }
}
