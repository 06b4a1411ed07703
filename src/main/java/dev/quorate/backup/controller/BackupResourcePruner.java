package dev.quorate.backup.controller;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.runtime.write.ObjectWriter;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Deletes the obsolete ZookeeperBackup resources of a schedule: those whose files have expired, and
 * failed attempts before the latest one.
 *
 * @param allBackups supplies all ZookeeperBackup resources
 */
record BackupResourcePruner(ObjectWriter writer, Supplier<Stream<ZookeeperBackup>> allBackups) {

  /**
   * Prunes after a backup.
   *
   * @param newest the backup that has just completed or failed
   * @param names the backups whose files were deleted
   */
  void prune(ZookeeperBackup newest, List<String> names) {

    var schedule = BackupPodLauncher.scheduleOf(newest);
    if (schedule.isEmpty()) {
      return;
    }
    allBackups
        .get()
        .filter(backup -> BackupPodLauncher.scheduleOf(backup).equals(schedule))
        .filter(backup -> !OwnedPods.name(backup).equals(OwnedPods.name(newest)))
        .filter(backup ->
            names.contains(OwnedPods.name(backup)) || BackupPhase.of(backup) == BackupPhase.FAILED)
        .forEach(writer::delete);
  }
}
