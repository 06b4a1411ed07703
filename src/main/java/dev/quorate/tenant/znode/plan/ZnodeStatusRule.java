package dev.quorate.tenant.znode.plan;

import dev.quorate.model.Durations;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.RootZnodeOrigin;
import dev.quorate.tenant.acl.UngrantedEntries;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.WalkStatus;
import dev.quorate.tenant.credential.UserIdentity;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.StringJoiner;

/** Decides what a ZookeeperZnode that has its path reports after the writes of its plan. */
public record ZnodeStatusRule(ZnodeFacts facts) {

  /**
   * The longest time until an adopted root znode that the servers have deleted is created again, or
   * an ACL that protects a whole subtree is corrected.
   */
  private static final Duration ROOT_CHECK_INTERVAL = Duration.ofMinutes(1);

  private static final String READY =
      "the znode exists, and the ConfigMap contains the connection details";

  private static final String ADOPTED_ROOT_NOTE =
      "the znode existed before this resource, so its type is unknown: if it is a container"
          + " or TTL znode, ZooKeeper deletes it when it has no children, and the operator"
          + " recreates it within a minute";

  private static final String STRICTER_OUTER_NOTE =
      "warning: ZookeeperZnode %s has protect: Everything, so recreating this resource would lock"
          + " out its clients; set spec.protect to Everything here too";

  private static final String ONLY_TOP_NOTE =
      "only the top znode is protected, which is the default for an existing path; set spec.protect"
          + " to Everything to protect the subtree";

  public ZnodeReport applied(ZnodePlan.Apply plan, AppliedSubtree subtree) {
    var tree = plan.tree();
    var walk = subtree.walk();
    var protection =
        new ProtectedCondition(subtree, plan.users(), facts.ensemble().ensemble().names())
            .compute();
    var atRoot =
        facts.isProvisioned() && facts.root().isPresent()
            ? UngrantedEntries.find(
                tree.path(), facts.root().get().acl(), tree.aclPolicy(), plan.users())
            : UngrantedEntries.NONE;
    boolean checksRoot = plan.origin() == RootZnodeOrigin.FOUND || tree.aclPolicy().protectsAll();
    return new ZnodeReport(
        plan.lostUser().or(subtree::quotaProblem).orElseGet(() -> readyCondition(plan)),
        protection.map(condition -> withRemainingAccess(condition, plan.users(), walk)),
        /* isProvisioned= */ true,
        untilNextWalk(walk, checksRoot ? ROOT_CHECK_INTERVAL : ResourceRequeueDelays.STEADY_STATE),
        ungranted(tree, atRoot, walk));
  }

  public ZnodeReport preserved(ZnodePlan.Preserve plan, WalkStatus walk) {
    var protection =
        plan.cause().withMessage("the ACLs do not follow the spec; see the condition Ready");
    return new ZnodeReport(
        plan.cause(),
        Optional.of(withRemainingAccess(protection, plan.users(), walk)),
        /* isProvisioned= */ true,
        untilNextWalk(walk, ResourceRequeueDelays.forCondition(plan.cause())),
        ungranted(plan.tree(), UngrantedEntries.NONE, walk));
  }

  /** A walk that is already due requeues the resource when it ends. */
  private Duration untilNextWalk(WalkStatus walk, Duration limit) {
    var untilDue =
        walk.nextWalkTime().isAfter(facts.now())
            ? ResourceRequeueDelays.until(walk.nextWalkTime(), facts.now())
            : ResourceRequeueDelays.WHILE_WAITING;
    return Durations.min(limit, untilDue);
  }

  private static Optional<ZnodeReport.Ungranted> ungranted(
      DesiredSubtree tree, UngrantedEntries atRoot, WalkStatus walk) {
    var found =
        walk.lastResult().map(result -> atRoot.plus(result.ungranted().found())).orElse(atRoot);
    return Optional.of(
        new ZnodeReport.Ungranted(found, tree.aclPolicy().otherUsers().areRemoved()));
  }

  private ConditionValue withRemainingAccess(
      ConditionValue protection, UserIdentities users, WalkStatus walk) {
    var successors =
        facts.savedState().certificates().findSuccessors(users, facts.users()::certificateSince);
    return walk.remainingAccess()
        .addTo(protection, facts.id(), UserReferences.dismissed(facts.znode()), successors);
  }

  private ConditionValue readyCondition(ZnodePlan.Apply plan) {
    var ownership = plan.tree().ownership();
    var text = new StringJoiner("; ").add(READY);
    var previousOwners =
        ownership.previousOwners().entrySet().stream()
            .filter(end -> end.getValue().isAfter(facts.now()))
            .filter(
                end -> plan.users().find(end.getKey()).filter(UserIdentity::isRevoked).isEmpty())
            .map(end -> end.getKey() + " until " + end.getValue().truncatedTo(ChronoUnit.SECONDS))
            .toList();
    if (ownership.hasUserOwner() && !previousOwners.isEmpty()) {
      text.add("previous owners still have access: " + String.join(", ", previousOwners));
    }
    if (plan.origin() == RootZnodeOrigin.FOUND) {
      text.add(ADOPTED_ROOT_NOTE);
    }
    if (facts.savedState().protection() == ProtectionState.TOP
        && facts.znode().getSpec().protect() == null
        && ownership.hasUserOwner()) {
      text.add(ONLY_TOP_NOTE);
    }
    facts
        .competitors()
        .findStricterOuterZnode()
        .map(STRICTER_OUTER_NOTE::formatted)
        .ifPresent(text::add);
    return ConditionValue.ofTrue(Reason.ZNODE_READY, text.toString());
  }
}
