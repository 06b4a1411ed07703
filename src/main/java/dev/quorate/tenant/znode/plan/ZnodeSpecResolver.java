package dev.quorate.tenant.znode.plan;

import dev.quorate.api.ZnodePermission;
import dev.quorate.api.ZnodeProtection;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.tenant.acl.AclPolicy;
import dev.quorate.tenant.acl.DesiredQuota;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.znode.Permission;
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
 * Converts the spec of a ZookeeperZnode and its saved state to the desired subtree. The saved state
 * shows which grants and owners an earlier spec had, so that their access can be ended. The
 * annotation {@code revoke-users} names further users to remove, which are called
 * <em>dismissed</em>.
 */
final class ZnodeSpecResolver {

  /** Keeps the annotations of the ConfigMap within their size limit. */
  private static final int MAX_FORMER_USERS = 500;

  private final ZnodeFacts facts;
  private final ZookeeperZnode znode;
  private final CompetingZnodes competitors;
  private final SavedSubtreeState savedState;

  ZnodeSpecResolver(ZnodeFacts facts) {
    this.facts = facts;
    znode = facts.znode();
    competitors = facts.competitors();
    savedState = facts.savedState();
  }

  /** Returns the subtree of a valid spec. */
  DesiredSubtree resolve() {
    var now = facts.now();
    var spec = znode.getSpec();
    var owner = UserReferences.owner(znode).map(UserIdentity::nameOf);
    var access = permissionsByUser();
    var revoked = new TreeSet<>(savedState.granted());
    revoked.addAll(UserReferences.dismissed(znode));
    revoked.removeAll(access.keySet());
    owner.ifPresent(revoked::remove);
    // A previous owner that is dismissed or removed from spec.access gets no grace period.
    var revokedOwners = new TreeSet<>(revoked);
    revokedOwners.retainAll(savedState.ownership().previousOwners().keySet());
    var subtreeOwnership =
        savedState
            .ownership()
            .withOwner(owner.orElseGet(this::ownerPlaceholder), now)
            .withExpired(revokedOwners, now);
    boolean protectsAll =
        savedState.protection().next(spec.protect(), subtreeOwnership, now)
            == ProtectionState.EVERYTHING;
    var policy =
        new AclPolicy(
                subtreeOwnership.owner(),
                access,
                revoked,
                /* previousOwners= */ Collections.emptySortedSet(),
                /* expiredOwners= */ Collections.emptySortedSet(),
                protectsAll,
                new AclPolicy.OtherUsers(
                    /* areRemoved= */ protectsAll,
                    /* exempt= */ Set.of(),
                    formerUsers(revoked),
                    grantedBelow(access.keySet(), revoked, protectsAll)))
            .withOwnership(subtreeOwnership, now);
    return toDesiredSubtree(
        subtreeOwnership,
        policy,
        ZnodeQuotaParser.parse(spec.quota(), facts.ensemble(), competitors));
  }

  /**
   * Returns the users whose entries below the root must follow the spec. A grant that was written
   * there stays when {@code spec.protect} no longer applies it, so its end must still reach there.
   */
  private Set<String> grantedBelow(Set<String> access, Set<String> revoked, boolean protectsAll) {
    var dismissed = UserReferences.dismissed(znode);
    return Stream.concat(
            access.stream().filter(name -> protectsAll || savedState.grantedBelow().contains(name)),
            revoked.stream()
                .filter(
                    name -> dismissed.contains(name) || savedState.grantedBelow().contains(name)))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the texts by which ACL entries of users are recognized after their grant has ended:
   * their names, abbreviated names and SASL logins, and the texts that are already saved. A chosen
   * SASL login of a current user is linked to its name in advance, because that user may be
   * deleted. A new adoption adds the wildcard for all users.
   */
  private Set<String> formerUsers(Set<String> revoked) {
    var records =
        UserReferences.all(znode).stream()
            .flatMap(user -> facts.users().identityOf(user).stream())
            .flatMap(user ->
                user.logins().stream()
                    .filter(UserIdentity::isSasl)
                    .filter(login -> !login.equals(UserIdentity.saslLogin(user.name())))
                    .map(login -> AclPolicy.OtherUsers.loginRecord(user.name(), login)));
    // Adopted data may have the entries of any user.
    boolean isNewAdoption = !facts.isProvisioned() && facts.isAdopted();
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
            facts.users().identityOf(UserIdentity.toResourceId(name)).stream()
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
            || (previousOwner.isEmpty() && facts.isAdopted());
    return wasAdopted ? SubtreeOwnership.OTHERS : SubtreeOwnership.EVERYBODY;
  }

  /**
   * Returns the subtree to maintain while the spec is rejected: its grants stay unchanged and only
   * follow the logins of its users. Entries without a grant are still removed.
   */
  DesiredSubtree resolveFromSavedState() {
    boolean wasProtected = savedState.protection() == ProtectionState.EVERYTHING;
    var requested = znode.getSpec().protect();
    boolean removesOthers =
        (requested == null ? wasProtected : requested == ZnodeProtection.EVERYTHING)
            && UserReferences.owner(znode).isPresent();
    // If a resource with priority manages a child of the root, the members cannot protect the
    // subtree, so the walk has to remove world:anyone from its ACLs.
    boolean closesZnodes =
        wasProtected
            && savedState.ownership().hasUserOwner()
            && competitors.neighbors().guardedParents().contains(ZnodePath.of(znode));
    var exempt = new TreeSet<>(savedState.granted());
    UserReferences.all(znode).forEach(user -> exempt.add(UserIdentity.nameOf(user)));
    var otherUsers =
        new AclPolicy.OtherUsers(
            removesOthers && competitors.findPathConflict(/* isProvisioned= */ true).isEmpty(),
            exempt,
            savedState.formerUsers(),
            /* grantedBelow= */ Set.of());
    return toDesiredSubtree(
        savedState.ownership(),
        AclPolicy.preserving(savedState.ownership(), otherUsers, closesZnodes, facts.now()),
        new DesiredQuota.None());
  }

  private DesiredSubtree toDesiredSubtree(
      SubtreeOwnership subtreeOwnership, AclPolicy policy, DesiredQuota quota) {
    // The history changes with a restore, which causes a new walk.
    var data = facts.ensemble().topology().data();
    return new DesiredSubtree(
        ZnodePath.of(znode),
        subtreeOwnership,
        policy,
        quota,
        facts.isAdopted(),
        competitors.isTenant(znode),
        competitors.neighbors(),
        data.history().orElse("") + (data.restoring() ? " is being restored" : ""));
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
