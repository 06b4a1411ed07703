package dev.quorate.tenant.shared;

import dev.quorate.api.ZnodeProtection;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.UserAcls;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.Departure;
import dev.quorate.tenant.credential.revocation.Revocations;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The in-memory state that the ZookeeperUser and ZookeeperZnode controllers share: the logins (ACL
 * identities) of each user, and the users in the ACLs of each subtree. When one controller changes
 * an entry, the index requeues the affected resources of the other.
 */
public final class UserZnodeIndex {
  /**
   * How long a deleted resource is remembered. Tools that replace resources delete and recreate
   * them immediately.
   */
  private static final Duration RECREATION_GRACE_PERIOD = Duration.ofHours(1);

  private final Map<ResourceID, UserEntry> users = new ConcurrentHashMap<>();
  private final Map<String, Instant> issueTimes = new ConcurrentHashMap<>();
  private final Map<ResourceID, SubtreeEntry> subtrees = new ConcurrentHashMap<>();
  private final Map<String, ReleasedPath> releasedPaths = new ConcurrentHashMap<>();
  private final Map<ResourceID, Set<String>> reportedEntries = new ConcurrentHashMap<>();
  private final Map<String, Instant> missingSince = new ConcurrentHashMap<>();
  private volatile Controllers controllers =
      new Controllers(
          List::of, () -> false, Stream::empty, _ -> true, _ -> false, _ -> {}, _ -> {});

  /**
   * Access to the two controllers.
   *
   * @param znodes supplies the cached ZookeeperZnodes
   * @param isSynced whether the cache contains all ZookeeperZnodes
   * @param users supplies the cached ZookeeperUsers
   * @param userExists whether a user exists, as far as the operator can see
   * @param isWatched whether the operator can see the users of a namespace
   * @param requeueUser requeues a user
   * @param requeueZnode requeues a ZookeeperZnode
   */
  public record Controllers(
      Supplier<List<ZookeeperZnode>> znodes,
      BooleanSupplier isSynced,
      Supplier<Stream<ZookeeperUser>> users,
      Predicate<ResourceID> userExists,
      Predicate<String> isWatched,
      Consumer<ResourceID> requeueUser,
      Consumer<ResourceID> requeueZnode) {}

  /** A user that has been reconciled. Without an identity, no client can log in as this user. */
  private record UserEntry(ResourceID cluster, Optional<UserIdentity> identity) {}

  /**
   * The subtree of a reconciled ZookeeperZnode.
   *
   * @param owner the user that owns the subtree and uses it as its chroot
   * @param aclUsers the users in the ACLs of the subtree, with the logins that all of these ACLs
   *     contain
   * @param recreatedUsers the users of which these ACLs also contain logins that no Secret lists
   * @param savedState the state that is saved in the ConfigMap
   */
  public record SubtreeEntry(
      ResourceID cluster,
      String path,
      Optional<ResourceID> owner,
      SortedMap<String, UserIdentity> aclUsers,
      List<String> recreatedUsers,
      SavedSubtreeState savedState,
      Instant created) {
    /** The entry of a ZookeeperZnode whose path was never provisioned. It blocks no user. */
    public static final SubtreeEntry NONE =
        new SubtreeEntry(
            new ResourceID(""),
            "",
            Optional.empty(),
            Collections.emptySortedMap(),
            List.of(),
            SavedSubtreeState.NONE,
            Instant.EPOCH);

    public SubtreeEntry {
      aclUsers = Collections.unmodifiableSortedMap(new TreeMap<>(aclUsers));
    }

    private boolean isProvisioned() {
      return !path.isEmpty();
    }

    private Stream<ResourceID> users() {
      return Stream.concat(
              owner.stream(), aclUsers.keySet().stream().map(UserIdentity::toResourceId))
          .distinct();
    }
  }

  /** A subtree whose ZookeeperZnode was deleted. */
  private record ReleasedPath(SubtreeEntry subtree, Instant releasedAt) {
    private boolean isExpired(Instant now) {
      return releasedAt.plus(RECREATION_GRACE_PERIOD).isBefore(now);
    }
  }

  public void connect(Controllers connected) {
    controllers = connected;
  }

  /** Returns the ZookeeperZnodes that reference the cluster. */
  public Stream<ZookeeperZnode> znodesOf(ResourceID cluster) {
    return controllers.znodes().get().stream()
        .filter(znode -> znode.getSpec() != null)
        .filter(znode -> EnsembleLookup.refersTo(cluster, znode, znode.getSpec().clusterRef()));
  }

  /** Records the identity of a user; an empty identity means that the user cannot log in. */
  public void putUser(ResourceID user, ResourceID cluster, Optional<UserIdentity> userIdentity) {
    var entry = new UserEntry(cluster, userIdentity);
    if (!entry.equals(users.put(user, entry))) {
      requeueZnodesOf(user);
    }
  }

  /** Records that a user has been reconciled, and keeps its identity if it has one. */
  public void putUserIfAbsent(ResourceID user, ResourceID cluster) {
    if (users.putIfAbsent(user, new UserEntry(cluster, Optional.empty())) == null) {
      requeueZnodesOf(user);
    }
  }

  /** Records when the Secret of a user got the subject of its certificate. */
  public void putIssueTime(ResourceID user, Instant time) {
    if (!time.equals(issueTimes.put(UserIdentity.nameOf(user), time))) {
      requeueZnodesOf(user);
    }
  }

  public Optional<Instant> issueTimeOf(String name) {
    return Optional.ofNullable(issueTimes.get(name));
  }

  /**
   * Makes the user wait for the next reconciliation of its ZookeeperZnodes that have no path yet.
   * They may have waited only for the user's first identity.
   */
  public void awaitUnprovisionedZnodesOf(ResourceID user) {
    controllers.znodes().get().stream()
        .filter(znode -> references(znode, user))
        .forEach(znode -> subtrees.remove(ResourceID.fromResource(znode), SubtreeEntry.NONE));
  }

  private void requeueZnodesOf(ResourceID user) {
    controllers.znodes().get().stream()
        .filter(znode -> references(znode, user))
        .map(ResourceID::fromResource)
        .forEach(controllers.requeueZnode());
  }

  /** Returns whether the resource names the user in its spec or contains it in an ACL. */
  private boolean references(ZookeeperZnode znode, ResourceID user) {
    return UserReferences.all(znode).contains(user)
        || subtreeOf(znode).aclUsers().containsKey(UserIdentity.nameOf(user));
  }

  private SubtreeEntry subtreeOf(ZookeeperZnode znode) {
    return subtrees.getOrDefault(ResourceID.fromResource(znode), SubtreeEntry.NONE);
  }

  /**
   * Returns the users of an ensemble.
   *
   * @param isGranted whether a user has permissions; only then does it count without being admitted
   */
  public UserIdentities usersOf(
      CachedEnsemble cached, Predicate<String> isGranted, Revocations revocations) {
    var cluster = cached.id();
    var ensemble = cached.ensemble();
    var identities = new TreeMap<String, UserIdentity>();
    users.forEach((id, entry) -> {
      var name = UserIdentity.nameOf(id);
      if (entry.cluster().equals(cluster)
          && (ensemble.admitsNamespace(id.getNamespace().orElseThrow()) || isGranted.test(name))) {
        entry.identity().ifPresent(userIdentity -> identities.put(name, userIdentity));
      }
    });
    var existing =
        controllers
            .users()
            .get()
            .filter(user -> ensemble.admitsNamespace(user.getMetadata().getNamespace()))
            .map(user -> UserIdentity.nameOf(ResourceID.fromResource(user)))
            .collect(Collectors.toSet());
    var saslOwners = new TreeMap<>(cached.sasl().loginOwners());
    saslOwners.replaceAll((_, owner) -> owner.replaceFirst("(.*)/(.*)", "$2.$1"));
    return new UserIdentities(
            identities,
            existing,
            saslOwners,
            ensemble.auth().sasl().isPresent() && ensemble.auth().kerberos().isEmpty(),
            revocations::isRevoked)
        .withRevoked(revocations.findDeparted(Departure::absent), revocations.departedSaslOwners());
  }

  /**
   * Returns whether a user that has not been reconciled yet may get credentials for the cluster.
   */
  public boolean isAwaitingReconcile(ResourceID user, ResourceID cluster) {
    return !users.containsKey(user)
        && controllers.userExists().test(user)
        && controllers
            .users()
            .get()
            .filter(resource -> ResourceID.fromResource(resource).equals(user))
            .allMatch(resource ->
                !resource.isMarkedForDeletion()
                    && resource.getSpec() != null
                    && EnsembleLookup.refersTo(cluster, resource, resource.getSpec().clusterRef()));
  }

  /** Records the ungranted identities of a subtree, and returns whether any of them is new. */
  public boolean putUngranted(ResourceID znode, Set<String> identities) {
    var previous = reportedEntries.put(znode, Set.copyOf(identities));
    return !Objects.requireNonNullElse(previous, Set.<String>of()).containsAll(identities);
  }

  /** Returns the last recorded identity of the user. */
  public Optional<UserIdentity> identityOf(ResourceID user) {
    return Optional.ofNullable(users.get(user)).flatMap(UserEntry::identity);
  }

  /** Returns the ensemble that the user logs in to; empty if the user has no identity. */
  public Optional<ResourceID> clusterOf(ResourceID user) {
    return Optional.ofNullable(users.get(user))
        .filter(entry -> entry.identity().isPresent())
        .map(UserEntry::cluster);
  }

  /** Returns whether the user has been missing for so long that it is not just being recreated. */
  public boolean isPermanentlyDeleted(String name, Instant now) {
    var user = UserIdentity.toResourceId(name);
    if (!name.contains(".")
        || !controllers.isWatched().test(user.getNamespace().orElseThrow())
        || controllers.userExists().test(user)) {
      missingSince.remove(name);
      return false;
    }
    return missingSince.computeIfAbsent(name, _ -> now).plus(RECREATION_GRACE_PERIOD).isBefore(now);
  }

  /** Records the subtree of a ZookeeperZnode that was provisioned or rejected. */
  public void putSubtree(ResourceID znode, SubtreeEntry subtree) {
    var previous = subtrees.put(znode, subtree);
    if (!subtree.equals(previous)) {
      Stream.concat(Stream.ofNullable(previous), Stream.of(subtree))
          .flatMap(SubtreeEntry::users)
          .distinct()
          .forEach(controllers.requeueUser());
      requeueOverlapping(znode, subtree);
    }
  }

  private void requeueOverlapping(ResourceID znode, SubtreeEntry subtree) {
    znodesOf(subtree.cluster())
        .filter(other -> ZnodePath.overlaps(ZnodePath.of(other), subtree.path()))
        .map(ResourceID::fromResource)
        .filter(other -> !other.equals(znode))
        .forEach(controllers.requeueZnode());
  }

  /** Returns whether the path was provisioned, even if the cached status does not show it yet. */
  public boolean hasPath(ZookeeperZnode znode) {
    return ZnodePath.wasProvisioned(znode) || subtreeOf(znode).path().equals(ZnodePath.of(znode));
  }

  /** Returns the effective protection; empty until the provisioned resource has been reconciled. */
  public Optional<ZnodeProtection> protectionOf(ZookeeperZnode znode) {
    var subtree = subtreeOf(znode);
    return subtree.isProvisioned()
        ? Optional.of(subtree.savedState().protection().effective())
        : Optional.empty();
  }

  public void requeueUser(String name) {
    controllers.requeueUser().accept(UserIdentity.toResourceId(name));
  }

  public void removeUser(ResourceID user) {
    users.remove(user);
    issueTimes.remove(UserIdentity.nameOf(user));
    requeueZnodesOf(user);
  }

  /**
   * Removes a deleted ZookeeperZnode. Another one in the same namespace may take over its path, as
   * happens when the resource is renamed.
   */
  public void removeZnode(ResourceID znode, Instant now) {
    reportedEntries.remove(znode);
    var subtree = subtrees.remove(znode);
    if (subtree != null && subtree.isProvisioned()) {
      releasedPaths.values().removeIf(earlier -> earlier.isExpired(now));
      releasedPaths.put(releasedPathKey(znode, subtree.path()), new ReleasedPath(subtree, now));
      subtree.users().forEach(controllers.requeueUser());
      requeueOverlapping(znode, subtree);
    }
  }

  /** Removes a ZookeeperZnode whose data was erased, so that no other one inherits its users. */
  public void removeErasedZnode(ZookeeperZnode znode) {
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

  /**
   * Returns the paths that the user owns and may get as its chroot, oldest first. A different
   * tenant could otherwise make the application write into a subtree that this tenant can read.
   *
   * @param current the chroot that the user already has
   */
  public List<String> chrootCandidates(ZookeeperUser resource, Optional<String> current) {
    var user = ResourceID.fromResource(resource);
    var cluster = EnsembleLookup.clusterId(resource, resource.getSpec().clusterRef());
    var trusted = List.of(user.getNamespace(), cluster.getNamespace());
    return znodesOf(cluster)
        .map(ResourceID::fromResource)
        .flatMap(znode ->
            Stream.ofNullable(subtrees.get(znode))
                .filter(subtree ->
                    trusted.contains(znode.getNamespace())
                        || current.equals(Optional.of(subtree.path()))))
        .filter(subtree -> subtree.owner().filter(user::equals).isPresent())
        .sorted(Comparator.comparing(SubtreeEntry::created).thenComparing(SubtreeEntry::path))
        .map(SubtreeEntry::path)
        .toList();
  }

  /** Reads only specs, so the answer does not wait until the ZookeeperZnodes are reconciled. */
  public boolean isNamedAsOwner(ZookeeperUser resource) {
    var user = ResourceID.fromResource(resource);
    return znodesOf(EnsembleLookup.clusterId(resource, resource.getSpec().clusterRef()))
        .flatMap(znode -> UserReferences.owner(znode).stream())
        .anyMatch(user::equals);
  }

  /**
   * Returns the ACLs that contain the user. ZookeeperZnodes of other ensembles are ignored, even if
   * they name the user.
   */
  public UserAcls aclsOf(ZookeeperUser resource) {
    return new UserAcls() {
      @Override
      public Optional<String> findRotationBlocker() {
        boolean hasNone = inAllSubtrees(resource, _ -> false);
        return hasNone
            ? Optional.of(
                "the credentials are not rotated: no ready ZookeeperZnode refers to this user, so the"
                    + " operator cannot add new credentials to the ACLs. Create a ZookeeperZnode for the"
                    + " user's data (spec.adopt: true) or, if no ACL contains this user, delete the user's"
                    + " Secret")
            : Optional.empty();
      }

      @Override
      public boolean allContain(SortedSet<String> logins) {
        return inAllSubtrees(resource, found -> found.logins().containsAll(logins));
      }
    };
  }

  /** Returns the paths of the subtrees that have the user in their ACLs. */
  public List<String> pathsOf(ResourceID user, ResourceID cluster) {
    return subtreesOf(cluster)
        .filter(subtree -> subtree.users().anyMatch(user::equals))
        .map(SubtreeEntry::path)
        .sorted()
        .toList();
  }

  /** Returns whether ACLs contain a login of the user that its Secret does not list. */
  public boolean hasUnlistedLogin(String name, ResourceID cluster) {
    return subtreesOf(cluster).anyMatch(subtree -> subtree.recreatedUsers().contains(name));
  }

  private Stream<SubtreeEntry> subtreesOf(ResourceID cluster) {
    return subtrees.values().stream().filter(subtree -> subtree.cluster().equals(cluster));
  }

  /** Returns a user that the resource names, and that no longer exists in a watched namespace. */
  public Optional<ResourceID> findDeletedUser(ZookeeperZnode znode) {
    return UserReferences.all(znode).stream()
        .filter(user -> controllers.isWatched().test(user.getNamespace().orElseThrow()))
        .filter(controllers.userExists().negate())
        .findFirst();
  }

  /** Returns whether all ACLs that contain the user have exactly the logins of this identity. */
  public boolean aclsContainOnly(ZookeeperUser resource, UserIdentity identity) {
    return inAllSubtrees(resource, identity::equals);
  }

  /**
   * Tests the user's identity in each of its provisioned subtrees. Returns false while one of its
   * ZookeeperZnodes has not been reconciled.
   */
  private boolean inAllSubtrees(ZookeeperUser resource, Predicate<UserIdentity> test) {
    var user = ResourceID.fromResource(resource);
    var cluster = EnsembleLookup.clusterId(resource, resource.getSpec().clusterRef());
    return controllers.isSynced().getAsBoolean()
        && znodesOf(cluster)
            .filter(znode -> references(znode, user))
            .filter(
                znode -> !znode.isMarkedForDeletion() || znode.hasFinalizer(Labels.ZNODE_FINALIZER))
            .map(znode -> subtrees.get(ResourceID.fromResource(znode)))
            .filter(subtree -> subtree == null || subtree.isProvisioned())
            .map(subtree ->
                subtree == null ? null : subtree.aclUsers().get(UserIdentity.nameOf(user)))
            .allMatch(found -> found != null && test.test(found));
  }
}
