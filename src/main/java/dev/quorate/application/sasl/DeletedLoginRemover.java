package dev.quorate.application.sasl;

import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.runtime.write.ApiRejection;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Removes the SASL logins of deleted ZookeeperUsers, also from a paused ensemble. It runs
 * periodically, because a user may be deleted while the operator is down.
 */
public final class DeletedLoginRemover implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedLoginRemover.class);
  private static final long INTERVAL_SECONDS = 10;

  private final ScheduledExecutorService executor =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("sasl-logins").factory());
  private final EnsembleCache ensembles;
  private final SaslLogins logins;
  private final BiPredicate<ResourceID, String> isDeleted;

  /**
   * @param isDeleted receives a cluster, and a user as {@code namespace/name}
   */
  public DeletedLoginRemover(
      EnsembleCache ensembles, SaslLogins logins, BiPredicate<ResourceID, String> isDeleted) {
    this.ensembles = ensembles;
    this.logins = logins;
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

  private void removeFrom(ResourceID cluster) {
    try {
      ensembles
          .find(cluster)
          .ifPresent(
              cached -> logins.removeDeleted(cached, owner -> isDeleted.test(cluster, owner)));
    } catch (RuntimeException e) {
      LOG.atLevel(ApiRejection.isNamespaceTerminating(e) ? Level.INFO : Level.WARN)
          .log(
              "cannot remove the SASL logins of deleted users from {}: {}",
              EnsembleLookup.format(cluster),
              e.getMessage());
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
