package dev.quorate.tenant;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserSpec;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.api.ZookeeperZnodeSpec;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.runtime.loop.ControlLoop;
import dev.quorate.runtime.loop.LoopHealth;
import dev.quorate.runtime.notify.Notification;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.runtime.resource.StatusReporter;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.acl.walk.TreeWalkScheduler;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.tenant.shared.SuperuserCheck;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.shared.revocation.RevocationJobs;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import dev.quorate.tenant.user.CredentialRevoker;
import dev.quorate.tenant.user.DeletedLoginRemover;
import dev.quorate.tenant.user.UserFinalizer;
import dev.quorate.tenant.user.UserReconciler;
import dev.quorate.tenant.user.UserRegistry;
import dev.quorate.tenant.user.UserSecretWriter;
import dev.quorate.tenant.znode.SubtreeSynchronizer;
import dev.quorate.tenant.znode.ZnodeConfigMaps;
import dev.quorate.tenant.znode.ZnodeFinalizer;
import dev.quorate.tenant.znode.ZnodeReconciler;
import dev.quorate.zookeeper.znode.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates and runs the controllers for ZookeeperUser and ZookeeperZnode resources. They run
 * independently of the controller for ensembles.
 */
public final class UserAndZnodeControllers implements AutoCloseable {
  private final ControllerGroup loops;
  private final Set<String> namespaces;
  private final EnsembleCache ensembles;
  private final UserFinalizer finalizer;
  private final UserZnodeIndex index = new UserZnodeIndex();
  private final TreeWalkScheduler scheduler;
  private final DeletedLoginRemover loginRemover;
  private final RevocationJobs revocationJobs;
  private final ControlLoop<ZookeeperUser> users;
  private final ControlLoop<ZookeeperZnode> znodes;

  /**
   * The external dependencies of both controllers.
   *
   * @param installation the name that identifies this installation of the operator to other
   *     installations
   * @param sessionFactory opens a superuser session with an ensemble
   * @param saslRevision returns the revision of the SASL logins that the member at an address has
   * @param passwordGenerator generates a random password
   * @param eventSink receives events in addition to Kubernetes
   */
  public record Dependencies(
      ControllerGroup.SharedContext loopContext,
      String installation,
      Function<CachedEnsemble, TreeSession> sessionFactory,
      Function<String, OptionalLong> saslRevision,
      Supplier<String> passwordGenerator,
      Consumer<Notification> eventSink,
      InstantSource clock) {}

  public UserAndZnodeControllers(Dependencies dependencies, EnsembleCache ensembles) {
    this.loops = new ControllerGroup(dependencies.loopContext());
    this.namespaces = dependencies.loopContext().settings().namespaces();
    this.ensembles = ensembles;
    var client = dependencies.loopContext().client();
    var clock = dependencies.clock();
    var lookup = new EnsembleLookup(ensembles, client, dependencies.installation());
    var sink = dependencies.eventSink();
    scheduler = new TreeWalkScheduler(clock, this::requeueZnode);
    var stores = new RevocationStores(client);
    var passwords = dependencies.passwordGenerator();
    var logins = new SaslLogins(client, stores, dependencies.saslRevision(), passwords, clock);
    var secrets = new UserSecretWriter(client, stores, index, logins, passwords, clock);
    var superuser = new SuperuserCheck(dependencies.sessionFactory());
    var revoker = new CredentialRevoker(client, stores, logins, index, superuser, clock);
    var registry = new UserRegistry(client, stores, revoker, !namespaces.isEmpty());
    loginRemover =
        new DeletedLoginRemover(ensembles, logins, registry, this::absence, this::isDeleted);
    revocationJobs = newRevocationJobs(dependencies, stores, revoker);
    finalizer = new UserFinalizer(lookup, registry, clock);
    users =
        loops.add(
            ZookeeperUser.class,
            new UserReconciler(
                lookup,
                secrets,
                revoker,
                finalizer,
                index,
                StatusReporter.of(
                    client, clock, sink, this::cachedUsers, ZookeeperUserSpec::clusterRef),
                clock),
            (namespace, name) -> {
              var id = new ResourceID(name, namespace);
              secrets.forget(id);
              index.removeUser(id);
              loginRemover.onUserDeleted();
            });
    var znodeStatus =
        StatusReporter.of(client, clock, sink, this::cachedZnodes, ZookeeperZnodeSpec::clusterRef);
    var synchronizer =
        new SubtreeSynchronizer(
            dependencies.sessionFactory(),
            new ZnodeConfigMaps(client),
            stores,
            index,
            scheduler,
            znodeStatus.events()::publish,
            clock);
    znodes =
        loops.add(
            ZookeeperZnode.class,
            new ZnodeReconciler(
                lookup,
                synchronizer,
                new ZnodeFinalizer(dependencies.sessionFactory(), index),
                superuser,
                znodeStatus,
                clock),
            (namespace, name) -> {
              var id = new ResourceID(name, namespace);
              scheduler.stop(id);
              index.removeZnode(id, clock.instant());
            });
    index.connect(
        new UserZnodeIndex.Controllers(
            () -> znodes.resources().toList(),
            znodes::isOpen,
            users::resources,
            this::userExists,
            this::isWatched,
            users::requestReconcile,
            znodes::requestReconcile));
  }

  private RevocationJobs newRevocationJobs(
      Dependencies dependencies, RevocationStores stores, CredentialRevoker revoker) {
    return new RevocationJobs(
        new RevocationJobs.Dependencies(
            ensembles,
            stores,
            dependencies.sessionFactory(),
            (cached, revocations) -> index.usersOf(cached, _ -> true, revocations),
            (cached, name) -> hasCleanAcls(revoker, cached, name),
            index::requeueUser));
  }

  private boolean hasCleanAcls(CredentialRevoker revoker, CachedEnsemble cached, String name) {
    var id = UserIdentity.toResourceId(name);
    return users.isOpen()
        && cachedUsers()
            .filter(user -> ResourceID.fromResource(user).equals(id) && user.getSpec() != null)
            .filter(user -> EnsembleLookup.refersTo(cached.id(), user, user.getSpec().clusterRef()))
            .allMatch(user -> revoker.hasCleanAcls(user, cached));
  }

  /** Returns a test for whether the cache proves that the user with a certain UID was deleted. */
  private Predicate<ZookeeperUser> absence() {
    if (!users.isOpen()) {
      return _ -> false;
    }
    var uids = cachedUsers().map(user -> user.getMetadata().getUid()).collect(Collectors.toSet());
    return user ->
        isWatched(user.getMetadata().getNamespace()) && !uids.contains(user.getMetadata().getUid());
  }

  private Stream<ZookeeperUser> cachedUsers() {
    return users.resources();
  }

  private Stream<ZookeeperZnode> cachedZnodes() {
    return znodes.resources();
  }

  private void requeueZnode(ResourceID znode) {
    znodes.requestReconcile(znode);
  }

  /**
   * Returns whether a user exists. Until the informer cache has synced, every user counts as
   * existing.
   */
  private boolean userExists(ResourceID user) {
    return !users.isOpen() || cachedUsers().map(ResourceID::fromResource).anyMatch(user::equals);
  }

  /** A user in a namespace that is not watched is missing from the cache, but may exist. */
  private boolean isWatched(String namespace) {
    return namespaces.isEmpty() || namespaces.contains(namespace);
  }

  private boolean isDeleted(ResourceID cluster, String name) {
    return users.isOpen()
        && isWatched(name.split("/", 2)[0])
        && cachedUsers()
            .noneMatch(user ->
                EnsembleLookup.format(ResourceID.fromResource(user)).equals(name)
                    && (user.getSpec() == null
                        || user.getSpec().unreadable() != null
                        || UserFinalizer.covers(user, cluster)
                        || !finalizer.hasMovedFrom(cluster, user)));
  }

  private void requeueResourcesOf(ResourceID cluster) {
    cachedUsers()
        .filter(user -> user.getSpec() != null)
        .filter(user -> EnsembleLookup.refersTo(cluster, user, user.getSpec().clusterRef()))
        .map(ResourceID::fromResource)
        .forEach(users::requestReconcile);
    index.znodesOf(cluster).map(ResourceID::fromResource).forEach(znodes::requestReconcile);
  }

  private void checkRestoredAcls(ResourceID cluster, String path) {
    index
        .znodesOf(cluster)
        .filter(znode -> ZnodePath.overlaps(ZnodePath.of(znode), path))
        .map(ResourceID::fromResource)
        .forEach(znode -> {
          scheduler.forceWalk(znode);
          requeueZnode(znode);
        });
  }

  /** Starts the controllers as soon as their CRDs are installed. Does not block. */
  public void start() {
    loops.startWhenCrdsExist(() -> {
      ensembles.addListener(this::requeueResourcesOf);
      ensembles.addRestoreListener(this::checkRestoredAcls);
      revocationJobs.start();
    });
    loginRemover.start();
  }

  /** Returns the health of each controller. */
  public List<LoopHealth> health() {
    return loops.health();
  }

  @Override
  public void close() {
    loginRemover.close();
    revocationJobs.close();
    loops.close();
    scheduler.close();
  }
}
