package dev.quorate.tenant;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserSpec;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.api.ZookeeperZnodeSpec;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.runtime.loop.LoopHealth;
import dev.quorate.runtime.notify.Notification;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.runtime.resource.StatusReporter;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.shared.SessionPool;
import dev.quorate.tenant.shared.SuperuserCheck;
import dev.quorate.tenant.shared.TenantResources;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.shared.revocation.RevocationJobs;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import dev.quorate.tenant.user.CaSecretCache;
import dev.quorate.tenant.user.DeletedUserSweeper;
import dev.quorate.tenant.user.EnsembleFactsReader;
import dev.quorate.tenant.user.UserLocks;
import dev.quorate.tenant.user.UserObserver;
import dev.quorate.tenant.user.UserReconciler;
import dev.quorate.tenant.user.UserWriter;
import dev.quorate.tenant.user.plan.UserPlanner;
import dev.quorate.tenant.walk.TreeWalkScheduler;
import dev.quorate.tenant.znode.ZnodeReconciler;
import dev.quorate.zookeeper.znode.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates and runs the controllers for ZookeeperUser and ZookeeperZnode resources. They run
 * independently of the controller for ensembles.
 */
public final class UserAndZnodeControllers implements AutoCloseable {
  private final ControllerGroup loops;
  private final EnsembleCache ensembles;
  private final TenantResources resources;
  private final SessionPool sessions;
  private final TreeWalkScheduler scheduler;
  private final DeletedUserSweeper sweeper;
  private final RevocationJobs revocationJobs;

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
    var client = dependencies.loopContext().client();
    var clock = dependencies.clock();
    var sink = dependencies.eventSink();
    this.ensembles = ensembles;
    loops = new ControllerGroup(dependencies.loopContext());
    resources = new TenantResources(dependencies.loopContext().settings().namespaces());
    sessions = new SessionPool(ensembles, dependencies.sessionFactory());
    scheduler = new TreeWalkScheduler(clock, resources::requeueZnode);
    var lookup = new EnsembleLookup(ensembles, client, dependencies.installation());
    var index = new UserZnodeIndex(resources);
    var stores = new RevocationStores(client);
    revocationJobs =
        new RevocationJobs(new RevocationJobs.Dependencies(ensembles, stores, sessions, index));

    var reader =
        new EnsembleFactsReader(
            client,
            stores,
            new CaSecretCache(client),
            new SuperuserCheck(sessions),
            dependencies.saslRevision());
    var observer = new UserObserver(lookup, reader, index, clock);
    var planner = new UserPlanner(dependencies.passwordGenerator(), UserIdentity::newSubjectSuffix);
    var writer = new UserWriter(client, stores, index, clock);
    var locks = new UserLocks();
    sweeper = new DeletedUserSweeper(observer, planner, writer, locks);
    var userStatus =
        StatusReporter.of(client, clock, sink, resources::users, ZookeeperUserSpec::clusterRef);
    var users =
        loops.add(
            ZookeeperUser.class,
            new UserReconciler(observer, planner, writer, userStatus, locks, clock),
            (namespace, name) -> {
              index.removeUser(new ResourceID(name, namespace));
              sweeper.onUserDeleted();
            });

    var znodeStatus =
        StatusReporter.of(client, clock, sink, resources::znodes, ZookeeperZnodeSpec::clusterRef);
    var reconciler =
        new ZnodeReconciler(lookup, stores, index, scheduler, sessions, znodeStatus, clock);
    var znodes =
        loops.add(
            ZookeeperZnode.class,
            reconciler,
            (namespace, name) -> reconciler.forget(new ResourceID(name, namespace)));
    resources.connect(users, znodes);
  }

  private void checkRestoredAcls(ResourceID cluster, String path) {
    for (var znode : resources.znodesAround(cluster, path).map(ResourceID::fromResource).toList()) {
      scheduler.forceWalk(znode);
      resources.requeueZnode(znode);
    }
  }

  /** Starts the controllers as soon as their CRDs are installed. Does not block. */
  public void start() {
    loops.startWhenCrdsExist(() -> {
      ensembles.addListener(resources::requeueAll);
      ensembles.addRestoreListener(this::checkRestoredAcls);
      revocationJobs.start();
      sweeper.start();
    });
  }

  /** Returns the health of each controller. */
  public List<LoopHealth> health() {
    return loops.health();
  }

  @Override
  public void close() {
    sweeper.close();
    revocationJobs.close();
    loops.close();
    scheduler.close();
    sessions.close();
  }
}
