package dev.quorate.backup.controller;

import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.RestoreSource;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Asks the log archive pods of a schedule to upload at once, while the target time of a
 * point-in-time recovery from its storage is recent. The restore can be that of the schedule's
 * ensemble or of a new one.
 *
 * @param sender commits the request in an ensemble
 */
record LogUploadRequester(EnsembleCache ensembles, Consumer<CachedEnsemble> sender) {
  /** An older target time is archived without a request. */
  private static final Duration RECENT = Duration.ofMinutes(3);

  /** Sends a request if a restore needs one, and returns whether it did. */
  boolean requestIfNeeded(ZookeeperBackupSchedule schedule, Instant now) {
    var source =
        ensembles
            .find(EnsembleLookup.clusterId(schedule, schedule.getSpec().clusterRef()))
            .filter(cached ->
                !cached.syncedMembers().isEmpty() && !cached.topology().data().restoring())
            .filter(cached -> isRestoredFrom(storageOf(schedule, cached), now));
    source.ifPresent(sender);
    return source.isPresent();
  }

  /**
   * Returns whether an ensemble has a recent target time, and may therefore wait for any schedule.
   */
  boolean hasRecentTarget(ResourceID cluster, Instant now) {
    return findRecentRestore(cluster, now).isPresent();
  }

  private static BackupStorage storageOf(ZookeeperBackupSchedule schedule, CachedEnsemble cached) {
    return BackupStorageRules.toBackupStorage(
        schedule.getSpec().storage(), cached.ensemble().names().qualifiedName());
  }

  private boolean isRestoredFrom(BackupStorage storage, Instant now) {
    return ensembles.ids().stream()
        .flatMap(cluster -> findRecentRestore(cluster, now).stream())
        .anyMatch(restore -> restore.storage().hasSameFilesAs(storage));
  }

  private Optional<RestoreSource> findRecentRestore(ResourceID cluster, Instant now) {
    Predicate<Instant> isRecent = time -> Duration.between(time, now).abs().compareTo(RECENT) < 0;
    return ensembles
        .find(cluster)
        .flatMap(cached -> cached.ensemble().requests().restore())
        .filter(restore -> restore.until().filter(isRecent).isPresent());
  }
}
