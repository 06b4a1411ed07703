package dev.quorate.application.deletion;

import dev.quorate.application.revocation.RevocationStore;
import dev.quorate.application.revocation.Revocations;
import dev.quorate.application.tree.TreeWalk;
import dev.quorate.application.tree.UserIdentities;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.zookeeper.RequestFailedException;
import dev.quorate.zookeeper.TreeSession;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the credentials of users that were revoked by their deletion from the ACLs of their
 * subtrees. The ZookeeperZnode controller is not enough, because a user is often deleted together
 * with its ZookeeperZnode, whose data stays. The record of revocations lists the subtrees until
 * they are done, so the work survives a pause of the ensemble and a restart of the operator.
 */
public final class DeletedUserAclCleaner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedUserAclCleaner.class);

  private final ScheduledExecutorService executor =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofVirtual().name("deleted-users").factory());
  private final Set<ResourceID> known = ConcurrentHashMap.newKeySet();
  private final Set<ResourceID> scheduled = ConcurrentHashMap.newKeySet();
  private final KubernetesClient client;
  private final EnsembleCache ensembles;
  private final Function<CachedEnsemble, TreeSession> sessionFactory;
  private final BiFunction<CachedEnsemble, Revocations, UserIdentities> users;

  /**
   * Creates the cleaner.
   *
   * @param users returns the current users of an ensemble
   */
  public DeletedUserAclCleaner(
      KubernetesClient client,
      EnsembleCache ensembles,
      Function<CachedEnsemble, TreeSession> sessionFactory,
      BiFunction<CachedEnsemble, Revocations, UserIdentities> users) {
    this.client = client;
    this.ensembles = ensembles;
    this.sessionFactory = sessionFactory;
    this.users = users;
  }

  /** Looks for unfinished work once in each ensemble, as soon as that ensemble is cached. */
  public void start() {
    ensembles.addListener(this::requestIfNew);
    ensembles.ids().forEach(this::requestIfNew);
  }

  private void requestIfNew(ResourceID cluster) {
    if (ensembles.find(cluster).isEmpty()) {
      known.remove(cluster);
    } else if (known.add(cluster)) {
      request(cluster);
    }
  }

  /** Starts the work that the ensemble's record lists, in the background. */
  public void request(ResourceID cluster) {
    schedule(cluster, Duration.ZERO);
  }

  private void schedule(ResourceID cluster, Duration delay) {
    if (!executor.isShutdown() && scheduled.add(cluster)) {
      var _ = executor.schedule(() -> run(cluster), delay.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void run(ResourceID cluster) {
    scheduled.remove(cluster);
    try {
      var ensemble = ensembles.find(cluster);
      if (ensemble.isEmpty() || clean(cluster, ensemble.get())) {
        return;
      }
    } catch (RequestFailedException | RuntimeException e) {
      LOG.info(
          "cannot remove deleted users from the ACLs of {}, will retry: {}",
          EnsembleLookup.format(cluster),
          e.getMessage());
    }
    schedule(cluster, ResourceRequeueDelays.WHILE_WAITING);
  }

  /** Returns whether no work remains. */
  private boolean clean(ResourceID cluster, CachedEnsemble ensemble) throws RequestFailedException {
    var store = new RevocationStore(client, ensemble.ensemble());
    var names = store.read().findDeparted(departure -> !departure.paths().isEmpty());
    if (!names.isEmpty() && !isWritable(ensemble)) {
      return false;
    }
    boolean isDone = true;
    for (var name : names) {
      isDone &= cleanUser(cluster, ensemble, name);
    }
    return isDone;
  }

  private static boolean isWritable(CachedEnsemble cached) {
    return !cached.ensemble().paused()
        && !cached.ensemble().requests().stopped()
        && cached.topology().formed()
        && !cached.topology().data().restoring();
  }

  private boolean cleanUser(ResourceID cluster, CachedEnsemble ensemble, String name)
      throws RequestFailedException {
    var store = new RevocationStore(client, ensemble.ensemble());
    var revocations = store.read();
    var entry = revocations.of(name);
    var user = users.apply(ensemble, revocations).only(name);
    boolean isComplete = true;
    try (var session = sessionFactory.apply(ensemble)) {
      for (var path : entry.departure().paths()) {
        isComplete &= TreeWalk.updateLogins(session, path, user);
        // A ZookeeperZnode of this path has to see the new ACLs, as it does after a restore.
        ensembles.onSubtreeRestored(cluster, path);
      }
    }
    // The walk may have removed the login of a user that was created again meanwhile.
    if (!isComplete || !users.apply(ensemble, store.read()).find(name).equals(user.find(name))) {
      return false;
    }
    return store
        .update(all -> all.of(name).equals(entry) ? all.with(name, entry.withoutPaths()) : all)
        .of(name)
        .departure()
        .paths()
        .isEmpty();
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
