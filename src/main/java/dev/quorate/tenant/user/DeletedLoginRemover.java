package dev.quorate.tenant.user;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.tenant.shared.CascadingDeletionDetector;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Revokes the ZookeeperUsers that were deleted without a finalizer, and then removes the SASL
 * logins of all deleted ones, also from a paused ensemble. It also runs periodically, because a
 * user may be deleted while the operator is down.
 */
public final class DeletedLoginRemover implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedLoginRemover.class);
  private static final long INTERVAL_SECONDS = 10;

  private final ScheduledExecutorService executor =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("sasl-logins").factory());
  private final EnsembleCache ensembles;
  private final SaslLogins logins;
  private final UserRegistry registry;
  private final Supplier<Predicate<ZookeeperUser>> absence;
  private final BiPredicate<ResourceID, String> isDeleted;
  private final AtomicBoolean isRequested = new AtomicBoolean();

  /**
   * @param absence returns a test for whether a user with a certain UID no longer exists
   * @param isDeleted receives a cluster, and a user as {@code namespace/name}
   */
  public DeletedLoginRemover(
      EnsembleCache ensembles,
      SaslLogins logins,
      UserRegistry registry,
      Supplier<Predicate<ZookeeperUser>> absence,
      BiPredicate<ResourceID, String> isDeleted) {
    this.ensembles = ensembles;
    this.logins = logins;
    this.registry = registry;
    this.absence = absence;
    this.isDeleted = isDeleted;
  }

  public void start() {
    var _ =
        executor.scheduleWithFixedDelay(
            () -> ensembles.ids().forEach(this::removeFrom),
            INTERVAL_SECONDS,
            INTERVAL_SECONDS,
            TimeUnit.SECONDS);
  }

  /** Does not wait for the next periodic run. */
  public void onUserDeleted() {
    if (registry.isNamespaced() && !executor.isShutdown() && !isRequested.getAndSet(true)) {
      executor.execute(() -> {
        isRequested.set(false);
        ensembles.ids().forEach(this::removeFrom);
      });
    }
  }

  private void removeFrom(ResourceID cluster) {
    withEnsemble(
        cluster,
        cached -> {
          if (registry.isNamespaced()) {
            scheduleRevocation(cluster, registry.findAbsent(cached, absence.get()));
          }
          // A revocation needs the logins, so it removes them itself.
          logins.removeDeleted(
              cached, owner -> isDeleted.test(cluster, owner) && !registry.isDue(owner, cached));
        });
  }

  private void scheduleRevocation(ResourceID cluster, List<ZookeeperUser> absent) {
    if (absent.isEmpty()) {
      return;
    }
    Consumer<CachedEnsemble> revoke =
        cached -> registry.revokeAbsent(cached, absent.stream().filter(absence.get()).toList());
    long delay = CascadingDeletionDetector.DISCOVERY_DELAY.toMillis();
    var _ = executor.schedule(() -> withEnsemble(cluster, revoke), delay, TimeUnit.MILLISECONDS);
  }

  private void withEnsemble(ResourceID cluster, Consumer<CachedEnsemble> action) {
    try {
      ensembles.find(cluster).ifPresent(action);
    } catch (RuntimeException e) {
      LOG.atLevel(ApiRejection.isNamespaceTerminating(e) ? Level.INFO : Level.WARN)
          .log(
              "cannot end the logins of deleted users in {}: {}",
              EnsembleLookup.format(cluster),
              e.getMessage());
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
