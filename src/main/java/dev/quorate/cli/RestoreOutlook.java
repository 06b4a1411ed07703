package dev.quorate.cli;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.StorageSpec;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.backup.HeapEstimate;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.job.MemberLimits;
import dev.quorate.validation.rule.BackupStorageRules;
import dev.quorate.validation.rule.RestorableBackup;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the Kubernetes resources show about whether a restore can succeed. Only the trial pod reads
 * the backup storage, which may hold more than they show, such as the log of a deleted schedule.
 *
 * @param schedules of the namespace; empty when they cannot be listed
 */
record RestoreOutlook(
    ClusterFacts facts,
    ZookeeperBackup backup,
    Optional<List<ZookeeperBackupSchedule>> schedules,
    MemberLimits limits) {

  /** A restore does not trust the first minute of a log, because clocks may differ. */
  private static final Duration CLOCKS = Duration.ofMinutes(1);

  /** Reasons to expect that the trial rejects the restore. */
  List<String> obstacles() {
    var until =
        Optional.ofNullable(facts.resource().getSpec().restoreFrom().until())
            .flatMap(BackupStorageRules::time);
    return Stream.of(
            rejection(facts, backup.getMetadata().getName()),
            until.flatMap(this::missingLog),
            until.isEmpty() ? heapShortage().or(this::volumeShortage) : Optional.<String>empty())
        .flatMap(Optional::stream)
        .toList();
  }

  /** Why the operator rejects this backup with the current spec, if it has tried it. */
  static Optional<String> rejection(ClusterFacts facts, String backup) {
    var reasons = List.of(Reason.BACKUP_UNREADABLE.text(), Reason.BACKUP_TOO_LARGE.text());
    return facts.blocked().stream()
        .filter(blocked -> isCurrent(facts) && reasons.contains(blocked.reason()))
        .map(BlockedStatus::message)
        .filter(message -> message.startsWith("backup " + backup + " "))
        // A node may still be on its way.
        .filter(message -> !message.contains(": Unschedulable"))
        .findFirst();
  }

  /** Whether the status describes the current spec. */
  static boolean isCurrent(ClusterFacts facts) {
    return facts
        .status()
        .filter(status ->
            Objects.equals(
                status.observedGeneration(), facts.resource().getMetadata().getGeneration()))
        .isPresent();
  }

  private Optional<String> missingLog(Instant until) {
    if (schedules.isEmpty()) {
      return Optional.empty();
    }
    var gaps =
        schedules.get().stream()
            .filter(schedule -> RestorableBackup.archivesLogFor(schedule, backup))
            .map(schedule -> gap(schedule, until))
            .toList();
    if (gaps.stream().anyMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    return Optional.of(
        "the archived transaction log does not cover spec.restoreFrom.until (%s): %s. Choose a time that it covers, or remove until"
            .formatted(
                until,
                gaps.isEmpty()
                    ? "no ZookeeperBackupSchedule with continuous: true writes to the storage of this backup"
                    : gaps.getFirst().orElseThrow()));
  }

  private static Optional<String> gap(ZookeeperBackupSchedule schedule, Instant until) {
    var name = schedule.getMetadata().getName();
    var first = Instant.parse(schedule.getMetadata().getCreationTimestamp()).plus(CLOCKS);
    if (until.isBefore(first)) {
      return Optional.of("the log of schedule %s cannot start before %s".formatted(name, first));
    }
    return Stream.ofNullable(schedule.getStatus())
        .flatMap(status -> Stream.ofNullable(status.conditions()).flatMap(List::stream))
        .filter(condition -> Reason.LOG_NOT_STORED.text().equals(condition.reason()))
        .map(Condition::lastTransitionTime)
        .flatMap(since -> BackupStorageRules.time(since).stream())
        .filter(since -> !until.isBefore(since))
        .findFirst()
        .map(since -> "schedule %s has stored no transactions since %s".formatted(name, since));
  }

  private Optional<String> heapShortage() {
    var heap = new HeapEstimate(limits);
    heap.addEmpty(Objects.requireNonNullElse(backup.getStatus().znodes(), 0));
    return heap.shortage();
  }

  /** The file is compressed, so the data takes at least as much. */
  private Optional<String> volumeShortage() {
    var size = backup.getStatus().size();
    return Optional.ofNullable(facts.resource().getSpec().storage())
        .map(StorageSpec::data)
        .map(data -> data.maxSize() == null ? data.size() : data.maxSize())
        .filter(volume -> size != null && isLarger(size, volume))
        .map(volume ->
            "the compressed backup has %s, and the data volumes have at most %s; raise spec.storage.data.size"
                .formatted(size, volume));
  }

  private static boolean isLarger(String one, String other) {
    try {
      return new Quantity(one.strip()).compareTo(new Quantity(other.strip())) > 0;
    } catch (IllegalArgumentException | ArithmeticException _) {
      // The operator reports a size that is not a quantity.
      return false;
    }
  }
}
