package dev.quorate.cli.screen;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperBackupScheduleStatus;
import dev.quorate.api.ZookeeperBackupStatus;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.ConditionTone;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Table;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Renders the output of the {@code backups} command: a table of backups and a table of backup
 * schedules.
 *
 * @param backups will be sorted, newest first
 * @param schedules will be sorted by name
 */
public record BackupList(List<ZookeeperBackup> backups, List<ZookeeperBackupSchedule> schedules) {
  private static final String PLACEHOLDER = "-";

  public BackupList {
    backups =
        backups.stream().sorted(Comparator.comparing(BackupList::sortTime).reversed()).toList();
    schedules =
        schedules.stream().sorted(Comparator.comparing(s -> s.getMetadata().getName())).toList();
  }

  /** The document for scripts. */
  public record Document(List<Entry> backups, List<Entry> schedules) {}

  /** A backup or a schedule, with the status of its resource. */
  public record Entry(String name, String cluster, Object status) {}

  public Document document() {
    return new Document(
        backups.stream()
            .map(b ->
                new Entry(
                    b.getMetadata().getName(), b.getSpec().clusterRef().name(), b.getStatus()))
            .toList(),
        schedules.stream()
            .map(s ->
                new Entry(
                    s.getMetadata().getName(), s.getSpec().clusterRef().name(), s.getStatus()))
            .toList());
  }

  /** Returns only the backups and schedules of one cluster. */
  public BackupList forCluster(String cluster) {
    return new BackupList(
        backups.stream()
            .filter(b -> cluster.equals(b.getSpec().clusterRef().name().strip()))
            .toList(),
        schedules.stream()
            .filter(s -> cluster.equals(s.getSpec().clusterRef().name().strip()))
            .toList());
  }

  public boolean isEmpty() {
    return backups.isEmpty() && schedules.isEmpty();
  }

  /** Renders the backups, then the schedules. An empty table is omitted. */
  public List<String> lines(Instant now, ColorMode colorMode) {
    List<String> lines = new ArrayList<>();
    if (!backups.isEmpty()) {
      var table = new Table("BACKUP", "CLUSTER", "STATUS", "TAKEN", "ZNODES", "SIZE");
      backups.forEach(b -> table.addRow(row(b, now)));
      lines.addAll(table.lines(colorMode));
      backups.forEach(backup -> progress(backup).ifPresent(lines::add));
    }
    if (!schedules.isEmpty()) {
      if (!lines.isEmpty()) {
        lines.add("");
      }
      var table = new Table("SCHEDULE", "CLUSTER", "STATUS", "LAST BACKUP", "NEXT BACKUP");
      schedules.forEach(s -> table.addRow(row(s, now)));
      lines.addAll(table.lines(colorMode));
    }
    return lines;
  }

  private static Optional<String> progress(ZookeeperBackup backup) {
    return Optional.ofNullable(backup.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionType.READY))
        .filter(condition -> Reason.BACKUP_RUNNING.text().equals(condition.reason()))
        .map(condition -> backup.getMetadata().getName() + ": " + condition.message());
  }

  /** An unfinished backup is sorted by its creation time. */
  private static String sortTime(ZookeeperBackup backup) {
    return takenAt(backup).orElse(backup.getMetadata().getCreationTimestamp());
  }

  private static Optional<String> takenAt(ZookeeperBackup backup) {
    return Optional.ofNullable(backup.getStatus()).map(ZookeeperBackupStatus::taken);
  }

  private static List<Cell> row(ZookeeperBackup backup, Instant now) {
    var status = Optional.ofNullable(backup.getStatus());
    return List.of(
        Cell.of(backup.getMetadata().getName()),
        Cell.of(backup.getSpec().clusterRef().name()),
        ConditionTone.readyCell(status.map(ZookeeperBackupStatus::conditions).orElse(List.of())),
        ageCell(takenAt(backup), now),
        textCell(status.map(ZookeeperBackupStatus::znodes).map(String::valueOf)),
        textCell(status.map(ZookeeperBackupStatus::size).map(BackupList::withUnit)));
  }

  /** The status has a Kubernetes quantity, which is a bare number for a small backup. */
  private static String withUnit(String quantity) {
    return quantity.replaceFirst("^([0-9.]+)([KMGT]i)?$", "$1 $2B");
  }

  private static List<Cell> row(ZookeeperBackupSchedule schedule, Instant now) {
    var status = Optional.ofNullable(schedule.getStatus());
    return List.of(
        Cell.of(schedule.getMetadata().getName()),
        Cell.of(schedule.getSpec().clusterRef().name()),
        ConditionTone.readyCell(
            status.map(ZookeeperBackupScheduleStatus::conditions).orElse(List.of())),
        ageCell(status.map(ZookeeperBackupScheduleStatus::lastTaken), now),
        textCell(status.map(ZookeeperBackupScheduleStatus::next)));
  }

  private static Cell ageCell(Optional<String> time, Instant now) {
    return textCell(time.map(t -> HumanFormat.age(t, now) + " ago"));
  }

  private static Cell textCell(Optional<String> text) {
    return Cell.of(text.orElse(PLACEHOLDER));
  }
}
