package dev.quorate.cli.command.backup;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.StorageSpec;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.backup.format.HeapEstimate;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.ensemble.validation.rule.BackupLocations;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.job.MemberLimits;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Predicts from the Kubernetes resources whether a restore can succeed. This is only an estimate:
 * the CLI does not read the backup storage, which may hold more than the resources show, such as
 * the transaction log archive of a deleted schedule. The restore trial decides: a pod reads the
 * backup before any member stops.
 *
 * @param schedules the backup schedules of the namespace; empty if they cannot be listed
 */
record RestorePrediction(
    ClusterFacts facts,
    ZookeeperBackup backup,
    Optional<List<ZookeeperBackupSchedule>> schedules,
    MemberLimits limits) {

  /**
   * A restore does not trust the first minute of a transaction log archive, because clocks may
   * differ.
   */
  private static final Duration CLOCK_SKEW_MARGIN = Duration.ofMinutes(1);

  /** Returns the reasons to expect that the trial rejects the restore. */
  List<String> expectedRejections() {
    var until =
        Optional.ofNullable(facts.resource().getSpec().restoreFrom().until())
            .flatMap(Timestamps::parse);
    return Stream.of(
            findReportedRejection(facts, backup.getMetadata().getName()),
            until.flatMap(this::findMissingLog),
            facts.resource().getSpec().restoreFrom().until() == null
                ? findHeapShortage().or(this::findVolumeShortage)
                : Optional.<String>empty())
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Returns why the operator rejected this backup with the current spec, if it has already tried
   * it. A rejection whose request has been removed is outdated, because its cause may be fixed.
   */
  static Optional<String> findReportedRejection(ClusterFacts facts, String backup) {
    return facts.blocked().stream()
        .filter(_ -> facts.annotation(Labels.RESTORE).isPresent() && isStatusCurrent(facts))
        .filter(blocked -> rejects(blocked, backup))
        .map(BlockedStatus::message)
        .findFirst();
  }

  static boolean rejects(BlockedStatus blocked, String backup) {
    var reasons = List.of(Reason.BACKUP_UNREADABLE.text(), Reason.BACKUP_TOO_LARGE.text());
    return reasons.contains(blocked.reason()) && backup.equals(blocked.subject());
  }

  /** Returns whether the status describes the current generation of the spec. */
  static boolean isStatusCurrent(ClusterFacts facts) {
    return facts
        .status()
        .filter(status ->
            Objects.equals(
                status.observedGeneration(), facts.resource().getMetadata().getGeneration()))
        .isPresent();
  }

  private Optional<String> findMissingLog(Instant until) {
    if (schedules.isEmpty()) {
      return Optional.empty();
    }
    var gaps =
        schedules.get().stream()
            .filter(schedule -> BackupLocations.archivesLogFor(schedule, backup))
            .map(schedule -> findLogGap(schedule, until))
            .toList();
    if (gaps.stream().anyMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    return Optional.of(
        ("the archived transaction log does not cover spec.restoreFrom.until (%s):"
                + " %s. Choose a time that the log covers, or remove that field")
            .formatted(
                until,
                gaps.isEmpty()
                    ? "no ZookeeperBackupSchedule with continuous: true writes to the storage of this backup"
                    : gaps.getFirst().orElseThrow()));
  }

  private static Optional<String> findLogGap(ZookeeperBackupSchedule schedule, Instant until) {
    var name = schedule.getMetadata().getName();
    var earliestCovered =
        Instant.parse(schedule.getMetadata().getCreationTimestamp()).plus(CLOCK_SKEW_MARGIN);
    if (until.isBefore(earliestCovered)) {
      return Optional.of(
          "the transaction log archive of schedule %s cannot start before %s"
              .formatted(name, earliestCovered));
    }
    return Stream.ofNullable(schedule.getStatus())
        .flatMap(status -> Stream.ofNullable(status.conditions()).flatMap(List::stream))
        .filter(condition -> Reason.LOG_NOT_STORED.text().equals(condition.reason()))
        .map(Condition::lastTransitionTime)
        .flatMap(since -> Timestamps.parse(since).stream())
        .filter(since -> !until.isBefore(since))
        .findFirst()
        .map(since -> "schedule %s has stored no transactions since %s".formatted(name, since));
  }

  private Optional<String> findHeapShortage() {
    var heap = new HeapEstimate(limits);
    heap.addEmpty(Objects.requireNonNullElse(backup.getStatus().znodes(), 0));
    return heap.findShortage();
  }

  /** The backup file is compressed, so the restored data needs at least as much disk space. */
  private Optional<String> findVolumeShortage() {
    var size = backup.getStatus().size();
    return Optional.ofNullable(facts.resource().getSpec().storage())
        .map(StorageSpec::data)
        .map(data -> data.maxSize() == null ? data.size() : data.maxSize())
        .filter(volume -> size != null && isLarger(size, volume))
        .map(volume ->
            ("the compressed backup is %s, but the data volumes hold at"
                    + " most %s; increase spec.storage.data.size")
                .formatted(size, volume));
  }

  private static boolean isLarger(String one, String other) {
    try {
      return new Quantity(one.strip()).compareTo(new Quantity(other.strip())) > 0;
    } catch (IllegalArgumentException | ArithmeticException _) {
      // The operator itself reports a size that is not a valid quantity.
      return false;
    }
  }
}
