package dev.quorate.tenant.znode;

import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.TreeWalkResult;
import dev.quorate.tenant.acl.walk.TreeWalkScheduler.WalkStatus;
import dev.quorate.tenant.znode.plan.SubtreeGate;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.Optional;

/** Computes the condition Protected of a ZookeeperZnode whose spec is valid. */
public record ProtectedCondition(SubtreeGate gate, SubtreeProvisioner provisioner) {
  public static final ConditionValue CHECKING_ACLS =
      ConditionValue.ofFalse(
          Reason.WAITING_FOR_CLUSTER, "the operator is checking the ACLs of the znodes");

  private static final ConditionValue NO_OWNER =
      ConditionValue.ofFalse(
          Reason.OPEN_NODES,
          "spec.owner is not set, so any client has all permissions on the top znode; set"
              + " spec.owner to restrict access");
  private static final ConditionValue EXISTING_ACLS_KEPT =
      ConditionValue.ofFalse(
          Reason.OPEN_NODES,
          "spec.owner is not set, so the existing ACLs are kept; set spec.owner to let the"
              + " operator manage them");

  /** Returns the condition; empty until the first walk has ended. */
  public Optional<ConditionValue> compute(WalkStatus walkStatus, ResourceNames names)
      throws RequestFailedException {
    var tree = gate.tree();
    if (!tree.ownership().hasUserOwner()) {
      return Optional.of(
          tree.ownership().owner().equals(SubtreeOwnership.OTHERS) ? EXISTING_ACLS_KEPT : NO_OWNER);
    }
    if (walkStatus.lastResult().isEmpty() || walkStatus.failure().isPresent()) {
      return walkStatus
          .failure()
          .map(cause -> CHECKING_ACLS.withMessage("cannot check the ACLs of the znodes: " + cause));
    }
    var below = describeSubtree(walkStatus.lastResult().get());
    // A client that changes the ACL of / gains nothing once only the superuser can delete the root.
    var gap =
        isTopLevel() && gate.enforcement().isComplete()
            ? Optional.<ConditionValue>empty()
            : provisioner.findParentGap(tree, names);
    var condition = gap.isPresent() ? TreeWalkResult.withGap(below, gap.get()) : below;
    return Optional.of(
        findScanCause(gap.isPresent())
            .map(cause ->
                condition.withMessage(
                    "%s; the members do not protect this path, so the operator checks its ACLs periodically: %s"
                        .formatted(condition.message(), cause)))
            .orElse(condition));
  }

  private boolean isTopLevel() {
    return gate.tree().path().lastIndexOf('/') == 0;
  }

  private ConditionValue describeSubtree(TreeWalkResult walk) throws RequestFailedException {
    if (walk.isOutdatedFor(gate.tree())) {
      return CHECKING_ACLS;
    }
    return gate.isClosed()
        ? walk.gatedCondition(provisioner.findUngrantedEntries(gate.tree()))
        : walk.protectedCondition();
  }

  /** Returns why the members do not provide a protection that the subtree needs. */
  private Optional<String> findScanCause(boolean hasParentGap) {
    if (!gate.tree().aclPolicy().protectsAll()) {
      return hasParentGap && isTopLevel() ? gate.enforcement().gap() : Optional.empty();
    }
    return gate.isClosed()
        ? Optional.empty()
        : Optional.of(
            gate.enforcement()
                .gap()
                .orElse("they could lock out clients that the spec does not name"));
  }
}
