package dev.quorate.tenant.znode.plan;

import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.PathRules;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.SubtreeRule;
import dev.quorate.tenant.acl.TreeWalkResult;
import dev.quorate.tenant.acl.walk.TreeWalkScheduler.WalkStatus;
import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses and records the {@link SubtreeRule} of a path that a ZookeeperZnode has won. Existing
 * data is gated only after a walk has shown that this locks out no client that the scan would
 * admit.
 *
 * @param recorded the rules before this reconciliation
 */
public record SubtreeGate(
    AccessRecords records, AccessEnforcement enforcement, PathRules recorded, DesiredSubtree tree) {

  /** Returns whether the members keep others out of the subtree without any scan. */
  public boolean isClosed() {
    return enforcement.isComplete() && recorded.hasOwnGate();
  }

  /**
   * Records the rule for a valid spec, and returns the gate as it is afterwards.
   *
   * @param isUnused whether the root has neither children nor entries that the spec does not grant
   * @param isLifted whether the spec has {@code protect: Top}
   */
  public SubtreeGate update(WalkStatus walk, boolean isUnused, boolean isLifted)
      throws RequestFailedException {
    if (!tree.ownership().hasUserOwner()) {
      boolean keepsAcls = tree.ownership().owner().equals(SubtreeOwnership.OTHERS);
      return keepsAcls && recorded.isGated() && !isLifted ? this : write(SubtreeRule.OPEN);
    }
    boolean isHarmless = recorded.isGated() || isUnused || hasOnlyKnownClients(walk);
    return write(
        tree.aclPolicy().protectsAll() && isHarmless ? SubtreeRule.EVERYTHING : SubtreeRule.TOP);
  }

  /**
   * Records the rule of the last valid spec, which is missing after a restore of older data, or
   * when the enforcement starts. A rejected spec lifts nothing.
   */
  public void updateWhileRejected(WalkStatus walk, ProtectionState state)
      throws RequestFailedException {
    if (recorded.isGated()) {
      return;
    }
    if (!tree.ownership().hasUserOwner()) {
      write(recorded.own().orElse(SubtreeRule.OPEN));
      return;
    }
    boolean isWanted = state == ProtectionState.EVERYTHING && hasOnlyKnownClients(walk);
    write(isWanted ? SubtreeRule.EVERYTHING : SubtreeRule.TOP);
  }

  /**
   * Writes no new rule for a path to which a different resource has priority. Nobody has Delete on
   * a guarded root, so its gate would forbid every deletion in the subtree. That gate is lifted as
   * soon as a walk has closed the znodes.
   */
  public void updateWhileContested(WalkStatus walk) throws RequestFailedException {
    boolean isScanned = walk.currentResult().filter(result -> !result.hasOpenZnodes()).isPresent();
    if (recorded.hasOwnGate() && tree.hasGuardedRoot() && isScanned) {
      write(SubtreeRule.TOP);
    }
  }

  private boolean hasOnlyKnownClients(WalkStatus walk) {
    return tree.neighbors().requestedPaths().isEmpty()
        && walk.currentResult()
            .map(TreeWalkResult::ungranted)
            .filter(entries -> entries.remaining().isEmpty())
            .isPresent();
  }

  /**
   * A gate that exists can be changed even while the enforcement is not known to be active, because
   * members may be enforcing it.
   */
  private SubtreeGate write(SubtreeRule rule) throws RequestFailedException {
    boolean mayWrite = enforcement.isActive() || recorded.isGated();
    if (!mayWrite || recorded.own().equals(Optional.of(rule))) {
      return this;
    }
    if (rule == SubtreeRule.EVERYTHING && !recorded.isGated()) {
      // A nested resource may be unable to write its rule, or may be gone while a tenant keeps the
      // path. Any rule keeps this gate away from its clients.
      for (var nested : tree.neighbors().nestedPaths()) {
        records.setRuleIfAbsent(nested, SubtreeRule.OPEN);
      }
    }
    records.setRule(tree.path(), rule);
    return new SubtreeGate(records, enforcement, records.findRules(tree.path()), tree);
  }

  /**
   * Removes the rules that deleted resources have left below this gate. Their znodes now belong to
   * this subtree, and such a rule would exempt them from the gate.
   */
  public void removeLeftoverRules(Supplier<DesiredSubtree.Neighbors> currentNeighbors)
      throws RequestFailedException {
    if (!recorded.hasOwnGate() || !tree.aclPolicy().protectsAll()) {
      return;
    }
    // A resource exists before its rule does, so the rules must be read before the neighbors.
    var paths = records.findPathsBelow(tree.path());
    var neighbors = currentNeighbors.get();
    for (var path : paths) {
      boolean isLeftover =
          Stream.concat(neighbors.nestedPaths().stream(), neighbors.requestedPaths().stream())
              .noneMatch(nested -> (path + "/").startsWith(nested + "/"));
      if (isLeftover) {
        records.clearRule(path);
      }
    }
  }
}
