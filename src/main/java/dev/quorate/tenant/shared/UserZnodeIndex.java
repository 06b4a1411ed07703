package dev.quorate.tenant.shared;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.tenant.acl.KnownUsers;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.SubtreeEntry;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.UserSubtrees;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.UserIdentity;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The in-memory state that the ZookeeperUser and ZookeeperZnode controllers share: the logins (ACL
 * identities) of each user, and the users in the ACLs of each subtree. When one controller changes
 * an entry, the index requeues the affected resources of the other. It also remembers deleted
 * resources for an hour, so that one that is only recreated keeps its state and its ACL entries.
 */
public final class UserZnodeIndex {

  /**
   * How long a deleted resource is remembered. Tools that replace resources delete and recreate
   * them immediately.
   */
  private static final Duration RECREATION_GRACE_PERIOD = Duration.ofHours(1);

  private final TenantResources resources;
  private final Map<ResourceID, KnownUser> users = new ConcurrentHashMap<>();
  private final Map<ResourceID, SubtreeEntry> subtrees = new ConcurrentHashMap<>();
  private final Map<String, ReleasedPath> releasedPaths = new ConcurrentHashMap<>();
  private final Map<String, Instant> missingSince = new ConcurrentHashMap<>();

  /** A subtree whose ZookeeperZnode was deleted. */
  private record ReleasedPath(SubtreeEntry subtree, Instant releasedAt) {

    private boolean isExpired(Instant now) {
      return releasedAt.plus(RECREATION_GRACE_PERIOD).isBefore(now);
    }
  }

  public UserZnodeIndex(TenantResources resources) {
    this.resources = resources;
  }

  public TenantResources resources() {
    return resources;
  }

  public Optional<KnownUser> findUser(ResourceID user) {
    return Optional.ofNullable(users.get(user));
  }

  public KnownUsers knownUsers() {
    boolean isSynced = resources.isSynced();
    var cached =
        resources
            .users()
            .collect(Collectors.toMap(ResourceID::fromResource, user -> user, (first, _) -> first));
    return new KnownUsers(new HashMap<>(users), cached, isSynced);
  }

  /**
   * Records a user, and requeues its ZookeeperZnodes if its logins have changed. When a new user
   * starts waiting for its ACLs, the rejections of its ZookeeperZnodes are forgotten, because they
   * may have lacked only this user.
   */
  public void putUser(ResourceID user, KnownUser known) {
    var previous = users.put(user, known);
    missingSince.remove(UserIdentity.nameOf(user));
    boolean startsWaiting =
        known.unpublished().isPresent() && (previous == null || previous.unpublished().isEmpty());
    if (startsWaiting) {
      findZnodes(user).forEach(znode -> subtrees.remove(znode, SubtreeEntry.NONE));
    }
    if (startsWaiting || previous == null || !previous.hasSameLoginsAs(known)) {
      requeueZnodesOf(user);
    }
  }

  /** Records that a user has been reconciled, and keeps its identity if it has one. */
  public void putUserIfAbsent(ResourceID user, ResourceID cluster) {
    if (users.putIfAbsent(user, KnownUser.of(cluster)) == null) {
      requeueZnodesOf(user);
    }
  }

  public void removeUser(ResourceID user) {
    users.remove(user);
    requeueZnodesOf(user);
  }

  private void requeueZnodesOf(ResourceID user) {
    findZnodes(user).forEach(resources::requeueZnode);
  }

  /** Returns the resources that name the user in their spec, or contain it in an ACL. */
  private Set<ResourceID> findZnodes(ResourceID user) {
    var znodes = new HashSet<ResourceID>();
    resources.znodesNaming(user).forEach(znode -> znodes.add(ResourceID.fromResource(znode)));
    var hasUser = SubtreeEntry.hasUser(user);
    subtrees.forEach((znode, entry) -> {
      if (hasUser.test(entry)) {
        znodes.add(znode);
      }
    });
    return znodes;
  }

  public UserSubtrees subtreesOf(ResourceID user, ResourceID cluster) {
    boolean isSynced = resources.isSynced();
    var znodes = new ArrayList<ZookeeperZnode>();
    var entries = new HashMap<ResourceID, SubtreeEntry>();
    for (var id : findZnodes(user)) {
      var znode =
          resources.findZnode(id).filter(found -> TenantResources.belongsTo(found, cluster));
      znode.ifPresent(znodes::add);
      var entry = subtrees.get(id);
      if (entry != null && (znode.isPresent() || entry.isProvisioned())) {
        entries.put(id, entry);
      }
    }
    return new UserSubtrees(user, cluster, isSynced, znodes, entries);
  }

  /** Returns whether the user has been missing for so long that it is not just being recreated. */
  public boolean isPermanentlyDeleted(String name, Instant now) {
    boolean hasNamespace = name.contains(".");
    if (!hasNamespace || !resources.isDeleted(UserIdentity.toResourceId(name))) {
      missingSince.remove(name);
      return false;
    }
    return missingSince.computeIfAbsent(name, _ -> now).plus(RECREATION_GRACE_PERIOD).isBefore(now);
  }

  /** Returns {@link SubtreeEntry#NONE} for a resource that was rejected or not reconciled yet. */
  public SubtreeEntry subtreeOf(ZookeeperZnode znode) {
    return subtrees.getOrDefault(ResourceID.fromResource(znode), SubtreeEntry.NONE);
  }

  /** Records the subtree of a ZookeeperZnode that was provisioned or rejected. */
  public void putSubtree(ZookeeperZnode znode, SubtreeEntry subtree) {
    var id = ResourceID.fromResource(znode);
    var previous = subtrees.put(id, subtree);
    if (!subtree.equals(previous)) {
      UserReferences.all(znode).forEach(resources::requeueUser);
      Stream.ofNullable(previous).flatMap(SubtreeEntry::users).forEach(resources::requeueUser);
      requeueAffected(id, subtree);
    }
  }

  private void requeueAffected(ResourceID znode, SubtreeEntry subtree) {
    subtree.users().forEach(resources::requeueUser);
    resources
        .znodesAround(subtree.cluster(), subtree.path())
        .map(ResourceID::fromResource)
        .filter(other -> !other.equals(znode))
        .forEach(resources::requeueZnode);
  }

  /**
   * Removes a deleted ZookeeperZnode. Another one in the same namespace may take over its path, as
   * happens when the resource is renamed.
   */
  public void removeZnode(ResourceID znode, Instant now) {
    var subtree = subtrees.remove(znode);
    if (subtree != null && subtree.isProvisioned()) {
      releasedPaths.values().removeIf(earlier -> earlier.isExpired(now));
      releasedPaths.put(releasedPathKey(znode, subtree.path()), new ReleasedPath(subtree, now));
      requeueAffected(znode, subtree);
    }
  }

  /** Removes a ZookeeperZnode whose data was erased, so that no other one inherits its users. */
  public void removeErasedZnode(ZookeeperZnode znode) {
    // A release at that time has long expired.
    removeZnode(ResourceID.fromResource(znode), Instant.EPOCH);
  }

  private static String releasedPathKey(ResourceID znode, String path) {
    return znode.getNamespace().orElse("") + path;
  }

  /**
   * Returns the last state of the subtree if a resource of the same namespace has provisioned it. A
   * resource can be recreated before its deletion has been recorded.
   */
  public Optional<SavedSubtreeState> findReleasedState(ZookeeperZnode znode, Instant now) {
    var id = ResourceID.fromResource(znode);
    var path = ZnodePath.of(znode);
    return Stream.concat(
            Stream.ofNullable(subtrees.get(id)),
            Stream.ofNullable(releasedPaths.get(releasedPathKey(id, path)))
                .filter(released -> !released.isExpired(now))
                .map(ReleasedPath::subtree))
        .filter(subtree -> subtree.path().equals(path))
        .filter(subtree ->
            EnsembleLookup.refersTo(subtree.cluster(), znode, znode.getSpec().clusterRef()))
        .map(SubtreeEntry::savedState)
        .findFirst();
  }
}
