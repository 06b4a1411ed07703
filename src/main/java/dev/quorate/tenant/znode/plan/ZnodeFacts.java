package dev.quorate.tenant.znode.plan;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.tenant.acl.AclPolicy;
import dev.quorate.tenant.acl.KnownUsers;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.RootZnodeOrigin;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.zookeeper.znode.ZnodeWithAcl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.Optional;

/**
 * Everything from which {@link ZnodePlanner} decides about one ZookeeperZnode.
 *
 * @param competitors the resources with overlapping paths
 * @param configMap the resource's ConfigMap, whose annotations store the state of the subtree
 * @param rememberedState the state of the path in memory, which may be that of a deleted resource
 * @param root the znode at the path
 * @param hasUnmanagedTop whether the resource is outside the ensemble's namespace, and the first
 *     znode of its path has data that the operator does not manage
 */
public record ZnodeFacts(
    ZookeeperZnode znode,
    CachedEnsemble ensemble,
    CompetingZnodes competitors,
    ZnodeConfigMap configMap,
    Optional<SavedSubtreeState> rememberedState,
    Optional<ZnodeWithAcl> root,
    boolean hasUnmanagedTop,
    KnownUsers users,
    Revocations revocations,
    Instant now) {

  public ResourceID id() {
    return ResourceID.fromResource(znode);
  }

  boolean isAdopted() {
    return Boolean.TRUE.equals(znode.getSpec().adopt());
  }

  /** Returns whether the resource already has its path, so that applications may be using it. */
  boolean isProvisioned() {
    // The ConfigMap and the status can be forged, so they count only for a permitted path.
    return ZnodePath.isAllowed(znode, competitors.clusterNamespace())
        && !competitors.isOverridden()
        && (ZnodePath.wasProvisioned(znode) || storedState().isPresent());
  }

  private Optional<SavedSubtreeState> storedState() {
    return configMap.savedState().or(() -> rememberedState);
  }

  /** Returns the state that the last valid spec has left, or the first state of a new subtree. */
  public SavedSubtreeState savedState() {
    var stored = storedState().orElse(SavedSubtreeState.NONE);
    boolean isEmpty = root.stream().allMatch(ZnodeWithAcl::isEmpty);
    return stored.withProtection(
        isProvisioned()
            ? stored.protection().recover(znode, competitors.rules())
            : ProtectionState.initial(znode, root.isPresent(), isEmpty, competitors.rules()));
  }

  /**
   * Returns who created the root znode; empty for a new subtree. Falls back to {@code spec.adopt},
   * because earlier releases did not save the origin.
   */
  Optional<RootZnodeOrigin> rootOrigin() {
    var assumed = isAdopted() ? RootZnodeOrigin.FOUND : RootZnodeOrigin.MADE;
    return isProvisioned()
        ? Optional.of(storedState().flatMap(SavedSubtreeState::rootOrigin).orElse(assumed))
        : Optional.empty();
  }

  public boolean isAwaitingReconcile(String name) {
    return users.isAwaitingReconcile(UserIdentity.toResourceId(name), ensemble.id());
  }

  /** Returns the users for the ACLs. Those in the annotation {@code revoke-users} are revoked. */
  UserIdentities identities(AclPolicy policy) {
    var all = users.identitiesIn(ensemble, policy::admits, revocations);
    var dismissed =
        UserReferences.dismissed(znode).stream()
            .filter(name -> !isAwaitingReconcile(name))
            .toList();
    return dismissed.isEmpty()
        ? all
        : all.withRevoked(dismissed, policy.otherUsers().saslOwners(dismissed));
  }

  /**
   * Returns the state to save while a valid spec is applied.
   *
   * @param areAclsCurrent whether all revoked users and expired owners are gone from all ACLs
   */
  public SavedSubtreeState nextState(
      ZnodePlan.Apply plan, RootZnodeOrigin origin, boolean areAclsCurrent) {
    var tree = plan.tree();
    var saved = savedState();
    return SavedSubtreeState.of(
        tree,
        saved.certificates().update(tree.aclPolicy(), plan.users(), users::certificateSince, now),
        origin,
        saved.protection().next(znode.getSpec().protect(), tree.ownership(), now),
        areAclsCurrent,
        now);
  }
}
