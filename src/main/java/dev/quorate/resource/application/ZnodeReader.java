package dev.quorate.resource.application;

import dev.quorate.api.ZnodePermission;
import dev.quorate.api.ZnodeProtection;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.Reason;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.Finding;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.resource.Unreadable;
import dev.quorate.resource.tree.AclRule;
import dev.quorate.resource.tree.Identity;
import dev.quorate.resource.tree.Ownership;
import dev.quorate.resource.tree.WantedQuota;
import dev.quorate.resource.tree.WantedTree;
import dev.quorate.validation.NamespaceReference;
import dev.quorate.validation.NamespaceReference.Target;
import dev.quorate.zookeeper.Permission;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * From a resource to the tree that it asks for, or to what is wrong with it.
 *
 * @param directory of users and of other znodes
 * @param noted what is written down about the tree
 * @param ours whether it was made for this resource before
 */
record ZnodeReader(
    ZookeeperZnode znode,
    KnownEnsemble ensemble,
    Directory directory,
    ZnodeRecord noted,
    boolean ours) {

  /** What came of it. */
  sealed interface Read {
    /** It can be made. */
    record Wanted(WantedTree tree) implements Read {}

    /** It cannot, as it is. */
    record Refused(Finding why) implements Read {}

    /** It names somebody of whom nothing is known so far. */
    record TooEarly(Finding why) implements Read {}
  }

  Read read(Instant now) {
    var neighbours = Neighbours.of(znode, ensemble, directory);
    var unknown = UserReference.all(znode).stream().filter(directory::isNew).findFirst();
    return Stream.<Optional<Finding>>of(
            Unreadable.finding(znode.getSpec().unreadable()),
            ZnodePath.objection(znode, ensemble.ensemble().names().namespace()),
            neighbours.inTheWay(ours),
            ZnodeObjections.toRights(znode, ensemble.ensemble().names().namespace()),
            deniedUser())
        .flatMap(Optional::stream)
        .findFirst()
        .<Read>map(Read.Refused::new)
        .or(() ->
            unknown.map(user ->
                new Read.TooEarly(
                    Finding.bad(
                        Reason.WAITING_FOR_CLUSTER,
                        "ZookeeperUser %s is being looked at"
                            .formatted(EnsembleLookup.text(user))))))
        .or(() -> missingUser().map(Read.Refused::new))
        .orElseGet(() -> new Read.Wanted(tree(neighbours, now)));
  }

  private boolean isGuest() {
    return !ensemble.ensemble().names().namespace().equals(znode.getMetadata().getNamespace());
  }

  /** Users keep the permissions that they got while their namespace was admitted. */
  private Optional<Finding> deniedUser() {
    var owner = UserReference.owner(znode);
    return UserReference.all(znode).stream()
        .filter(user -> !noted.granted().contains(Identity.name(user)))
        .flatMap(user ->
            EnsembleLookup.denial(
                owner.filter(user::equals).isPresent()
                    ? NamespaceReference.ZNODE_OWNER
                    : NamespaceReference.ZNODE_ACCESS,
                user.getNamespace().orElseThrow(),
                Target.of(ensemble.ensemble()))
                .stream())
        .findFirst();
  }

  private Optional<Finding> missingUser() {
    var cluster = EnsembleLookup.id(znode, znode.getSpec().clusterRef());
    return UserReference.all(znode).stream()
        .flatMap(user -> objection(user, cluster).stream())
        .findFirst();
  }

  /** Each ensemble has authorities of its own, and a Secret leads to one. */
  private Optional<Finding> objection(ResourceID user, ResourceID cluster) {
    boolean isLocal = user.getNamespace().orElseThrow().equals(znode.getMetadata().getNamespace());
    // The status must not reveal which other ensembles a different namespace uses.
    var other = directory.clusterOf(user).filter(its -> isLocal || its.equals(cluster));
    if (other.isEmpty()) {
      return Optional.of(
          Finding.bad(
              Reason.USER_MISSING,
              "there is no ZookeeperUser %s that is ready for this ensemble"
                  .formatted(EnsembleLookup.text(user))));
    }
    return other.get().equals(cluster)
        ? Optional.empty()
        : Optional.of(
            Finding.invalid(
                "spec: ZookeeperUser %s logs in to ZookeeperCluster %s, and the path is in %s; name a user of that one"
                    .formatted(
                        EnsembleLookup.text(user),
                        EnsembleLookup.text(other.get()),
                        EnsembleLookup.text(cluster))));
  }

  private WantedTree tree(Neighbours neighbours, Instant now) {
    var spec = znode.getSpec();
    var owner = UserReference.owner(znode).map(Identity::name);
    var access = access();
    var revoked = new TreeSet<>(noted.granted());
    revoked.removeAll(access.keySet());
    owner.ifPresent(revoked::remove);
    // A former owner was named in access, and is no longer.
    var dismissed = new TreeSet<>(revoked);
    dismissed.retainAll(noted.ownership().leaving().keySet());
    var ownership =
        noted
            .ownership()
            .followedBy(owner.orElseGet(this::withoutOwner), now)
            .without(dismissed, now);
    var rule =
        new AclRule(
                ownership.owner(),
                access,
                revoked,
                Collections.emptySortedSet(),
                Collections.emptySortedSet(),
                spec.protect() == ZnodeProtection.EVERYTHING)
            .of(ownership, now);
    return tree(neighbours, ownership, rule, ZnodeQuota.of(spec.quota(), ensemble, neighbours));
  }

  /** Everybody may do everything then; data that was taken over stays as it was found. */
  private String withoutOwner() {
    var before = noted.ownership().owner();
    boolean wasFound =
        before.equals(Ownership.OTHERS)
            || (before.isEmpty() && Boolean.TRUE.equals(znode.getSpec().adopt()));
    return wasFound ? Ownership.OTHERS : Ownership.EVERYBODY;
  }

  /** What was made stays as it was, and follows the logins of its users, whatever is refused. */
  WantedTree kept(Instant now) {
    return tree(
        Neighbours.of(znode, ensemble, directory),
        noted.ownership(),
        AclRule.keeping(noted.ownership(), now),
        new WantedQuota.None());
  }

  private WantedTree tree(
      Neighbours neighbours, Ownership ownership, AclRule rule, WantedQuota quota) {
    var topology = ensemble.topology();
    return new WantedTree(
        ZnodePath.of(znode),
        ownership,
        rule,
        quota,
        Boolean.TRUE.equals(znode.getSpec().adopt()),
        isGuest(),
        neighbours.pathsBelow(),
        topology.history().orElse("") + (topology.restoring() ? " is being restored" : ""));
  }

  private SortedMap<String, Set<Permission>> access() {
    var access = new TreeMap<String, Set<Permission>>();
    var owner = UserReference.owner(znode);
    for (var entry : UserReference.access(znode)) {
      var user = UserReference.of(entry.user(), znode);
      if (!Optional.of(user).equals(owner)) {
        access
            .computeIfAbsent(Identity.name(user), _ -> EnumSet.noneOf(Permission.class))
            .addAll(permissions(entry.permissions()));
      }
    }
    return access;
  }

  private static Set<Permission> permissions(List<ZnodePermission> asked) {
    var permissions = EnumSet.noneOf(Permission.class);
    if (asked == null || asked.isEmpty()) {
      permissions.add(Permission.READ);
    } else {
      asked.stream()
          .filter(Objects::nonNull)
          .forEach(permission -> permissions.add(Permission.valueOf(permission.name())));
    }
    return permissions;
  }
}
