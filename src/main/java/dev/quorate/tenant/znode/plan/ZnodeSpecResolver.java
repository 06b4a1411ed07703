package dev.quorate.tenant.znode.plan;

import dev.quorate.api.ZnodePermission;
import dev.quorate.api.ZnodeProtection;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.validation.NamespaceReference;
import dev.quorate.ensemble.validation.NamespaceReference.Target;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.SpecTypeErrors;
import dev.quorate.tenant.acl.AclPolicy;
import dev.quorate.tenant.acl.DesiredQuota;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.zookeeper.znode.Permission;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates the spec of a ZookeeperZnode against its ensemble, its users and other ZookeeperZnodes,
 * and converts it to the desired subtree.
 *
 * @param index the known users
 * @param savedState the saved state of the subtree
 * @param isProvisioned whether the path was already provisioned for this resource
 */
public record ZnodeSpecResolver(
    ZookeeperZnode znode,
    CachedEnsemble ensemble,
    UserZnodeIndex index,
    CompetingZnodes competitors,
    SavedSubtreeState savedState,
    boolean isProvisioned) {

  /** Keeps the annotations of the ConfigMap within their size limit. */
  private static final int MAX_FORMER_USERS = 500;

  /** The result of resolving a spec. */
  public sealed interface Result {
    /**
     * The spec is valid and the subtree can be provisioned.
     *
     * @param lostUser reports a user in {@code spec.access} that has disappeared since its grant
     */
    record Resolved(DesiredSubtree tree, Optional<ConditionValue> lostUser) implements Result {}

    /** The spec is invalid or conflicts with another resource. */
    record Rejected(ConditionValue condition) implements Result {}

    /** A user in the spec, or a resource above the path, has not been reconciled yet. */
    record Pending(ConditionValue condition) implements Result {}
  }

  public Result resolve(Instant now) {
    var violation =
        SpecTypeErrors.toCondition(znode.getSpec().unreadable())
            .or(() -> ZnodePath.validate(znode, competitors.clusterNamespace()))
            .or(() -> competitors.findPathConflict(isProvisioned))
            .or(() -> ZnodePolicyValidator.validate(znode, competitors.clusterNamespace()))
            .or(this::findDeniedUser);
    if (violation.isPresent()) {
      return new Result.Rejected(violation.get());
    }
    var cluster = EnsembleLookup.clusterId(znode, znode.getSpec().clusterRef());
    var users = UserReferences.all(znode);
    var awaited =
        users.stream()
            .filter(user -> index.isAwaitingReconcile(user, cluster))
            .map(user -> "ZookeeperUser " + EnsembleLookup.format(user))
            .findFirst()
            .or(() -> isProvisioned ? Optional.empty() : competitors.findPendingOuterZnode());
    if (awaited.isPresent()) {
      var message = "waiting for the operator to reconcile " + awaited.get();
      return new Result.Pending(ConditionValue.ofFalse(Reason.WAITING_FOR_CLUSTER, message));
    }
    var problems = new ArrayList<ConditionValue>();
    for (var user : users) {
      var problem = checkUser(user, cluster);
      if (problem.isPresent() && isRequired(user)) {
        return new Result.Rejected(problem.get());
      }
      problem.ifPresent(problems::add);
    }
    return new Result.Resolved(toDesiredSubtree(now), problems.stream().findFirst());
  }

  /**
   * A new name may be misspelled, and applying the spec would lock out the intended user. But a
   * user with a grant must not be able to suspend the spec by deleting itself.
   */
  private boolean isRequired(ResourceID user) {
    return UserReferences.owner(znode).equals(Optional.of(user))
        || !savedState.granted().contains(UserIdentity.nameOf(user));
  }

  /** Users keep the permissions that they got while their namespace was admitted. */
  private Optional<ConditionValue> findDeniedUser() {
    var owner = UserReferences.owner(znode);
    return UserReferences.all(znode).stream()
        .filter(user -> !savedState.granted().contains(UserIdentity.nameOf(user)))
        .flatMap(user ->
            EnsembleLookup.findAccessDenial(
                owner.filter(user::equals).isPresent()
                    ? NamespaceReference.ZNODE_OWNER
                    : NamespaceReference.ZNODE_ACCESS,
                user.getNamespace().orElseThrow(),
                Target.of(ensemble.ensemble()))
                .stream())
        .findFirst();
  }

  /**
   * A user must belong to the same ensemble, because each ensemble has its own CAs and a Secret
   * connects to only one ensemble.
   */
  private Optional<ConditionValue> checkUser(ResourceID user, ResourceID cluster) {
    boolean isLocal = user.getNamespace().orElseThrow().equals(znode.getMetadata().getNamespace());
    // The status must not reveal which other ensembles a different namespace uses.
    var userCluster =
        index.clusterOf(user).filter(candidate -> isLocal || candidate.equals(cluster));
    if (userCluster.isEmpty()) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.USER_MISSING,
              ("ZookeeperUser %s does not exist or is not ready for this ensemble; create it, or"
                      + " check its Ready condition")
                  .formatted(EnsembleLookup.format(user))));
    }
    return userCluster.get().equals(cluster)
        ? Optional.empty()
        : Optional.of(
            ConditionValue.invalidSpec(
                ("spec: ZookeeperUser %s belongs to ZookeeperCluster %s, but this ZookeeperZnode"
                        + " belongs to %s; use a user of the same ZookeeperCluster")
                    .formatted(
                        EnsembleLookup.format(user),
                        EnsembleLookup.format(userCluster.get()),
                        EnsembleLookup.format(cluster))));
  }

  private DesiredSubtree toDesiredSubtree(Instant now) {
    var spec = znode.getSpec();
    var owner = UserReferences.owner(znode).map(UserIdentity::nameOf);
    var access = permissionsByUser();
    var revoked = new TreeSet<>(savedState.granted());
    revoked.addAll(UserReferences.dismissed(znode));
    revoked.removeAll(access.keySet());
    owner.ifPresent(revoked::remove);
    // A previous owner that was listed in spec.access and then removed loses its access
    // immediately.
    var dismissed = new TreeSet<>(revoked);
    dismissed.retainAll(savedState.ownership().previousOwners().keySet());
    var subtreeOwnership =
        savedState
            .ownership()
            .withOwner(owner.orElseGet(this::ownerPlaceholder), now)
            .withExpired(dismissed, now);
    boolean protectsAll =
        savedState.protection().next(spec.protect(), subtreeOwnership, now)
            == ProtectionState.EVERYTHING;
    var rule =
        new AclPolicy(
                subtreeOwnership.owner(),
                access,
                revoked,
                Collections.emptySortedSet(),
                Collections.emptySortedSet(),
                protectsAll,
                new AclPolicy.OtherUsers(
                    protectsAll,
                    Set.of(),
                    formerUsers(revoked),
                    grantedBelow(access.keySet(), revoked, protectsAll)))
            .withOwnership(subtreeOwnership, now);
    return toDesiredSubtree(
        subtreeOwnership, rule, ZnodeQuotaParser.parse(spec.quota(), ensemble, competitors));
  }

  /** A grant stays below the root when {@code spec.protect} no longer applies it there. */
  private Set<String> grantedBelow(Set<String> access, Set<String> revoked, boolean protectsAll) {
    var dismissed = UserReferences.dismissed(znode);
    return Stream.concat(
            access.stream().filter(name -> protectsAll || savedState.grantedBelow().contains(name)),
            revoked.stream()
                .filter(
                    name -> dismissed.contains(name) || savedState.grantedBelow().contains(name)))
        .collect(Collectors.toSet());
  }

  /** Records chosen logins in advance, because a user may be deleted while it has a grant. */
  private Set<String> formerUsers(Set<String> revoked) {
    var records =
        UserReferences.all(znode).stream()
            .flatMap(user -> index.identityOf(user).stream())
            .flatMap(user ->
                user.logins().stream()
                    .filter(UserIdentity::isSasl)
                    .filter(login -> !login.equals(UserIdentity.saslLogin(user.name())))
                    .map(login -> AclPolicy.OtherUsers.loginRecord(user.name(), login)));
    boolean isNewAdoption = !isProvisioned && Boolean.TRUE.equals(znode.getSpec().adopt());
    return Stream.of(
            Stream.of(AclPolicy.OtherUsers.ANY_USER).filter(_ -> isNewAdoption),
            revoked.stream(),
            revoked.stream().map(UserIdentity::abbreviate),
            revoked.stream().flatMap(this::saslLoginsOf),
            records,
            savedState.formerUsers().stream())
        .flatMap(names -> names)
        .distinct()
        .limit(MAX_FORMER_USERS)
        .collect(Collectors.toSet());
  }

  private Stream<String> saslLoginsOf(String name) {
    var prefix = AclPolicy.OtherUsers.loginRecord(name, "");
    return Stream.concat(
            index.identityOf(UserIdentity.toResourceId(name)).stream()
                .flatMap(user -> user.logins().stream()),
            savedState.formerUsers().stream()
                .filter(element -> element.startsWith(prefix))
                .map(element -> element.substring(prefix.length())))
        .filter(UserIdentity::isSasl);
  }

  /** Without an owner, the subtree is open to everybody. Adopted data keeps its existing ACLs. */
  private String ownerPlaceholder() {
    var previousOwner = savedState.ownership().owner();
    boolean wasAdopted =
        previousOwner.equals(SubtreeOwnership.OTHERS)
            || (previousOwner.isEmpty() && Boolean.TRUE.equals(znode.getSpec().adopt()));
    return wasAdopted ? SubtreeOwnership.OTHERS : SubtreeOwnership.EVERYBODY;
  }

  /**
   * Returns the subtree to maintain while the spec is rejected: its grants stay unchanged and only
   * follow the logins of its users. Entries without a grant are still removed.
   */
  public DesiredSubtree resolveFromSavedState(Instant now) {
    boolean wasProtected = savedState.protection() == ProtectionState.EVERYTHING;
    var requested = znode.getSpec().protect();
    boolean removesOthers =
        (requested == null ? wasProtected : requested == ZnodeProtection.EVERYTHING)
            && UserReferences.owner(znode).isPresent();
    // The members cannot gate a guarded root, so the scan has to close its znodes.
    boolean closesZnodes =
        wasProtected
            && savedState.ownership().hasUserOwner()
            && competitors.neighbors().guardedParents().contains(ZnodePath.of(znode));
    var exempt = new TreeSet<>(savedState.granted());
    UserReferences.all(znode).forEach(user -> exempt.add(UserIdentity.nameOf(user)));
    var otherUsers =
        new AclPolicy.OtherUsers(
            removesOthers && competitors.findPathConflict(true).isEmpty(),
            exempt,
            savedState.formerUsers(),
            Set.of());
    return toDesiredSubtree(
        savedState.ownership(),
        AclPolicy.preserving(savedState.ownership(), otherUsers, closesZnodes, now),
        new DesiredQuota.None());
  }

  private DesiredSubtree toDesiredSubtree(
      SubtreeOwnership subtreeOwnership, AclPolicy rule, DesiredQuota quota) {
    var topology = ensemble.topology();
    return new DesiredSubtree(
        ZnodePath.of(znode),
        subtreeOwnership,
        rule,
        quota,
        Boolean.TRUE.equals(znode.getSpec().adopt()),
        competitors.isTenant(znode),
        competitors.neighbors(),
        topology.data().history().orElse("")
            + (topology.data().restoring() ? " is being restored" : ""));
  }

  private SortedMap<String, Set<Permission>> permissionsByUser() {
    var access = new TreeMap<String, Set<Permission>>();
    var owner = UserReferences.owner(znode);
    for (var entry : UserReferences.access(znode)) {
      var user = UserReferences.parse(entry.user(), znode);
      if (!Optional.of(user).equals(owner)) {
        access
            .computeIfAbsent(UserIdentity.nameOf(user), _ -> EnumSet.noneOf(Permission.class))
            .addAll(toPermissions(entry.permissions()));
      }
    }
    return access;
  }

  private static Set<Permission> toPermissions(List<ZnodePermission> requested) {
    return requested == null || requested.isEmpty()
        ? Set.of(Permission.READ)
        : requested.stream()
            .filter(Objects::nonNull)
            .map(permission -> Permission.valueOf(permission.name()))
            .collect(Collectors.toSet());
  }
}
