package dev.quorate.tenant.znode.plan;

import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.TreeWalkResult;
import dev.quorate.tenant.acl.UngrantedEntries;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the condition Protected of a ZookeeperZnode whose spec is valid. It is True only if no
 * other client can read, change, delete or replace a znode. Otherwise it names each gap: a missing
 * owner, open or ungranted ACL entries in the subtree, or a parent whose ACL allows deleting the
 * root. If the members do not enforce the protection, the message also gives the reason.
 */
public record ProtectedCondition(
    AppliedSubtree subtree, UserIdentities users, ResourceNames names) {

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

  private static final Set<Permission> DELETE_OR_ADMIN =
      Set.of(Permission.DELETE, Permission.ADMIN);

  /** Returns the condition; empty until the first walk has ended. */
  Optional<ConditionValue> compute() {
    var ownership = tree().ownership();
    if (!ownership.hasUserOwner()) {
      return Optional.of(
          ownership.owner().equals(SubtreeOwnership.OTHERS) ? EXISTING_ACLS_KEPT : NO_OWNER);
    }
    var walk = subtree.walk();
    if (walk.lastResult().isEmpty() || walk.failure().isPresent()) {
      return walk.failure()
          .map(cause -> CHECKING_ACLS.withMessage("cannot check the ACLs of the znodes: " + cause));
    }
    var below = describeSubtree(walk.lastResult().get());
    var gap = findParentGap();
    var condition = gap.isPresent() ? TreeWalkResult.withGap(below, gap.get()) : below;
    var scanCause = findScanCause(gap.isPresent());
    if (scanCause.isEmpty()) {
      return Optional.of(condition);
    }
    return Optional.of(
        condition.withMessage(
            "%s; the members do not protect this path, so the operator checks its ACLs periodically: %s"
                .formatted(condition.message(), scanCause.get())));
  }

  private DesiredSubtree tree() {
    return subtree.gate().tree();
  }

  private boolean isTopLevel() {
    return tree().parent().equals("/");
  }

  private ConditionValue describeSubtree(TreeWalkResult walk) {
    if (walk.isOutdatedFor(tree())) {
      return CHECKING_ACLS;
    }
    return subtree.gate().isClosed()
        ? walk.gatedCondition(
            UngrantedEntries.find(tree().path(), subtree.rootAcl(), tree().aclPolicy(), users))
        : walk.protectedCondition();
  }

  /**
   * Returns a condition if a client other than the owner can delete the root znode and create it
   * again. Higher ancestors allow no more, because servers delete no znode with children.
   */
  private Optional<ConditionValue> findParentGap() {
    var owner = Optional.of(tree().ownership().owner());
    var others =
        subtree.parentAcl().stream()
            .filter(entry -> !Collections.disjoint(entry.permissions(), DELETE_OR_ADMIN))
            .filter(entry -> !users.findUserName(entry).equals(owner))
            .filter(entry -> !UserIdentity.isPlaceholder(entry))
            .toList();
    // A client that changes the ACL of / gains nothing once only the superuser can delete the root.
    if (others.isEmpty() || (isTopLevel() && subtree.gate().enforcement().isComplete())) {
      return Optional.empty();
    }
    boolean isOpen = others.stream().anyMatch(AclEntry::isForAnyone);
    var remedy =
        isOpen && isTopLevel()
            ? "if no client has to delete top-level znodes, run: "
                + ShellLine.format(
                    "kubectl zk shell %s -n %s --superuser setAcl / world:anyone:cr",
                    names.cluster(), names.namespace())
            : "remove its permissions Delete and Admin there, or use a path with a different parent";
    var client =
        isOpen
            ? "any client"
            : UngrantedEntries.describe(others.getFirst(), tree().aclPolicy(), users);
    return Optional.of(
        ConditionValue.ofFalse(
            isOpen ? Reason.OPEN_NODES : Reason.UNGRANTED_ACCESS,
            "the ACL of %s lets %s delete and replace %s whenever it has no children; %s"
                .formatted(tree().parent(), client, tree().path(), remedy)));
  }

  /**
   * Returns why the members do not provide a protection that the subtree needs: that of all its
   * znodes with {@code protect: Everything}, and otherwise that of a top-level root from deletion.
   */
  private Optional<String> findScanCause(boolean hasParentGap) {
    var notEnforced = subtree.gate().enforcement().gap();
    if (!tree().aclPolicy().protectsAll()) {
      return hasParentGap && isTopLevel() ? notEnforced : Optional.empty();
    }
    return subtree.gate().isClosed()
        ? Optional.empty()
        : Optional.of(
            notEnforced.orElse("they could lock out clients that the spec does not name"));
  }
}
