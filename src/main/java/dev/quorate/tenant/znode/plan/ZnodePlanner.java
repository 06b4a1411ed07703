package dev.quorate.tenant.znode.plan;

import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.validation.NamespaceReference;
import dev.quorate.ensemble.validation.NamespaceReference.Target;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.SpecTypeErrors;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.RootZnodeOrigin;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.znode.plan.ZnodePlan.RootStep;
import dev.quorate.zookeeper.znode.Permission;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import dev.quorate.zookeeper.znode.ZnodeWithAcl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the spec of a ZookeeperZnode is applied. The first check that fails decides:
 *
 * <ol>
 *   <li>The spec is valid, and no other resource has priority for the path.
 *   <li>The users that it names have been reconciled, and belong to the ensemble.
 *   <li>The znode at the path can be created or adopted.
 * </ol>
 *
 * <p>If a check fails for a resource that already has its path, the last valid spec is preserved.
 */
public record ZnodePlanner(ZnodeFacts facts) {

  public ZnodePlan plan() {
    var violation = findViolation();
    if (violation.isPresent()) {
      return reject(violation.get());
    }
    var users = UserReferences.all(facts.znode());
    for (var user : users) {
      if (facts.users().isAwaitingReconcile(user, facts.ensemble().id())) {
        // The user's reconciliation requeues this resource.
        return waitFor(
            "ZookeeperUser " + EnsembleLookup.format(user), ResourceRequeueDelays.WHILE_WAITING);
      }
    }
    var outer = facts.competitors().findPendingOuterZnode();
    if (outer.isPresent() && !facts.isProvisioned()) {
      return waitFor(outer.get(), ResourceRequeueDelays.SOON);
    }
    var missing =
        findUserProblem(users.stream().filter(this::isRequired)).or(this::findRootProblem);
    if (missing.isPresent()) {
      return reject(missing.get());
    }
    return planRoot(new ZnodeSpecResolver(facts).resolve(), findUserProblem(users.stream()));
  }

  private static ZnodePlan waitFor(String resource, Duration delay) {
    var message = "waiting for the operator to reconcile " + resource;
    return new ZnodePlan.Wait(ConditionValue.ofFalse(Reason.WAITING_FOR_CLUSTER, message), delay);
  }

  /** Plans for a resource whose spec cannot be applied. */
  public ZnodePlan reject(ConditionValue cause) {
    if (!facts.isProvisioned() || facts.hasUnmanagedTop()) {
      return new ZnodePlan.Reject(cause);
    }
    var tree = new ZnodeSpecResolver(facts).resolveFromSavedState();
    return new ZnodePlan.Preserve(cause, tree, facts.identities(tree.aclPolicy()));
  }

  private Optional<ConditionValue> findViolation() {
    var znode = facts.znode();
    if (facts.configMap().isForeign()) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.NAME_CONFLICT,
              ("ConfigMap %s already exists and does not belong to this ZookeeperZnode; rename the"
                      + " ConfigMap or the ZookeeperZnode")
                  .formatted(OwnedObjectMetadata.name(znode))));
    }
    var competitors = facts.competitors();
    return SpecTypeErrors.toCondition(znode.getSpec().unreadable())
        .or(() -> ZnodePath.validate(znode, competitors.clusterNamespace()))
        .or(() -> competitors.findPathConflict(facts.isProvisioned()))
        .or(() -> ZnodePolicyValidator.validate(znode, competitors.clusterNamespace()))
        .or(this::findDeniedUser);
  }

  /** Users keep the permissions that they got while their namespace was admitted. */
  private Optional<ConditionValue> findDeniedUser() {
    var ensemble = Target.of(facts.ensemble().ensemble());
    return UserReferences.all(facts.znode()).stream()
        .filter(user -> !wasGranted(user))
        .flatMap(user ->
            EnsembleLookup.findAccessDenial(
                isOwner(user) ? NamespaceReference.ZNODE_OWNER : NamespaceReference.ZNODE_ACCESS,
                user.getNamespace().orElseThrow(),
                ensemble)
                .stream())
        .findFirst();
  }

  /**
   * Returns whether the spec is rejected while this user is missing. A new name may be misspelled,
   * and applying the spec would lock out the intended user. But a user with a grant must not be
   * able to suspend the spec by deleting itself.
   */
  private boolean isRequired(ResourceID user) {
    return isOwner(user) || !wasGranted(user);
  }

  private boolean isOwner(ResourceID user) {
    return UserReferences.owner(facts.znode()).equals(Optional.of(user));
  }

  private boolean wasGranted(ResourceID user) {
    return facts.savedState().granted().contains(UserIdentity.nameOf(user));
  }

  private Optional<ConditionValue> findUserProblem(Stream<ResourceID> users) {
    return users.flatMap(user -> checkUser(user).stream()).findFirst();
  }

  /**
   * A user must belong to the same ensemble, because each ensemble has its own CAs and a Secret
   * connects to only one ensemble.
   */
  private Optional<ConditionValue> checkUser(ResourceID user) {
    var cluster = facts.ensemble().id();
    var userCluster = facts.users().clusterOf(user);
    if (userCluster.equals(Optional.of(cluster))) {
      return Optional.empty();
    }
    // The status must not reveal which other ensembles a different namespace uses.
    if (userCluster.isEmpty() || !user.getNamespace().equals(facts.id().getNamespace())) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.USER_MISSING,
              ("ZookeeperUser %s does not exist or is not ready for this ensemble; create it, or"
                      + " check its Ready condition")
                  .formatted(EnsembleLookup.format(user))));
    }
    return Optional.of(
        ConditionValue.invalidSpec(
            ("spec: ZookeeperUser %s belongs to ZookeeperCluster %s, but this ZookeeperZnode"
                    + " belongs to %s; use a user of the same ZookeeperCluster")
                .formatted(
                    EnsembleLookup.format(user),
                    EnsembleLookup.format(userCluster.get()),
                    EnsembleLookup.format(cluster))));
  }

  private Optional<ConditionValue> findRootProblem() {
    var path = ZnodePath.of(facts.znode());
    if (facts.hasUnmanagedTop()) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.PATH_TAKEN,
              ("znode %s contains data that the operator does not manage; create the ZookeeperZnode"
                      + " in the ensemble's namespace instead")
                  .formatted(ZnodeBrowser.pathAndAncestors(path).first())));
    }
    return facts
        .root()
        .filter(ZnodeWithAcl::ephemeral)
        .map(_ ->
            ConditionValue.invalidSpec(
                ("spec.path: %s is an ephemeral znode, which is deleted when its client's session"
                        + " ends; choose a different path")
                    .formatted(path)));
  }

  /**
   * Decides whether the root znode is created, kept, taken over or adopted.
   *
   * @param lostUser reports a user that has disappeared since its grant
   */
  private ZnodePlan planRoot(DesiredSubtree tree, Optional<ConditionValue> lostUser) {
    var users = facts.identities(tree.aclPolicy());
    var provisionedOrigin = facts.rootOrigin();
    if (facts.root().isEmpty()) {
      // A resource that only sets the quota of a namespace creates that namespace's top znode.
      return facts.competitors().isQuotaOfTenant(facts.ensemble().ensemble())
          ? new ZnodePlan.Apply(
              tree,
              users,
              RootStep.CREATE_FOR_TENANT,
              provisionedOrigin.orElse(RootZnodeOrigin.FOUND),
              lostUser)
          : new ZnodePlan.Apply(tree, users, RootStep.CREATE, RootZnodeOrigin.MADE, lostUser);
    }
    if (provisionedOrigin.isPresent()) {
      return new ZnodePlan.Apply(tree, users, RootStep.KEEP, provisionedOrigin.get(), lostUser);
    }
    var root = facts.root().get();
    if (root.isEmpty()) {
      // A znode that has never had data or children is recreated, so the operator is its creator.
      var origin = root.unused() ? RootZnodeOrigin.MADE : RootZnodeOrigin.FOUND;
      return new ZnodePlan.Apply(tree, users, RootStep.TAKE_OVER, origin, lostUser);
    }
    // Existing data requires spec.adopt, unless it is below the top znode of the resource's own
    // namespace, or a deleted resource has left it to the same owner.
    if (!tree.isCrossNamespace()
        && !tree.adopt()
        && !ownersOf(root, users).contains(tree.ownership().owner())) {
      return reject(
          ConditionValue.ofFalse(
              Reason.PATH_TAKEN,
              ("znode %s already exists and contains data; set spec.adopt to true to manage it, or"
                      + " choose a different spec.path")
                  .formatted(tree.path())));
    }
    var adopted = tree.withOwnership(ownershipOfExisting(root, tree, users), facts.now());
    return new ZnodePlan.Apply(adopted, users, RootStep.KEEP, RootZnodeOrigin.FOUND, lostUser);
  }

  /**
   * Determines the ownership of a subtree that existed before its resource. If a new owner gets it
   * without {@code spec.adopt}, the root's existing entries expire after a grace period.
   */
  private SubtreeOwnership ownershipOfExisting(
      ZnodeWithAcl root, DesiredSubtree tree, UserIdentities users) {
    var desired = tree.ownership();
    if (!desired.hasUserOwner()) {
      boolean isOpen =
          root.acl().stream()
              .anyMatch(entry -> entry.isForAnyone() && entry.permissions().equals(Permission.ALL));
      return SubtreeOwnership.of(
          isOpen && !tree.adopt() ? SubtreeOwnership.EVERYBODY : SubtreeOwnership.OTHERS);
    }
    var owners = ownersOf(root, users);
    if (tree.adopt() || owners.contains(desired.owner())) {
      return desired;
    }
    var previousOwners = owners.stream().filter(name -> users.find(name).isPresent()).toList();
    return desired.withExpiringUnmanaged(previousOwners, facts.now());
  }

  private static List<String> ownersOf(ZnodeWithAcl znode, UserIdentities users) {
    return znode.acl().stream()
        .filter(entry -> entry.permissions().equals(Permission.ALL))
        .flatMap(entry -> users.findUserName(entry).stream())
        .toList();
  }
}
