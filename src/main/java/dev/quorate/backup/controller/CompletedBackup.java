package dev.quorate.backup.controller;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupStatus;
import dev.quorate.backup.job.BackupResult;
import dev.quorate.model.ByteSize;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts the result of a successful backup pod to the status of its ZookeeperBackup. The time of
 * the backup comes from the clock of a Kubernetes node. If that time is implausible, the creation
 * time of the pod is used instead.
 *
 * @param takenAt when the data was copied, or an earlier time
 * @param node the node whose clock was used
 */
record CompletedBackup(BackupResult result, Instant takenAt, String node) {
  private static final Duration REPORTED_CLOCK_SKEW = Duration.ofMinutes(1);

  static CompletedBackup of(ZookeeperBackup backup, Pod pod, BackupResult result, Instant now) {
    var reported = Instant.parse(result.manifest().taken());
    // A backup that an earlier pod has stored is older than this pod.
    var earliest = OwnedPods.creationTime(result.found() ? backup : pod);
    boolean isPlausible =
        !reported.isAfter(now) && (result.found() || !reported.isBefore(earliest));
    return new CompletedBackup(
        result, isPlausible ? reported : earliest, pod.getSpec().getNodeName());
  }

  /** Returns the status without the observed generation and the conditions. */
  ZookeeperBackupStatus toStatus() {
    var backupManifest = result.manifest();
    return new ZookeeperBackupStatus(
        null,
        takenAt.toString(),
        backupManifest.zxid(),
        backupManifest.nodes(),
        ByteSize.format(backupManifest.size()),
        backupManifest.sha256(),
        null);
  }

  ConditionValue readyCondition() {
    var backupManifest = result.manifest();
    List<String> parts = new ArrayList<>();
    parts.add(
        result.found()
            ? "found in the backup storage, taken at " + takenAt
            : "%d znodes, verified by reading the backup back".formatted(backupManifest.nodes()));
    if (result.file() != null) {
      parts.add("its full name is " + result.file());
    }
    var skew = Duration.between(takenAt, Instant.parse(backupManifest.taken())).abs();
    if (skew.compareTo(REPORTED_CLOCK_SKEW) > 0) {
      parts.add(
          "the clock of node %s is wrong: it reported %s".formatted(node, backupManifest.taken()));
    }
    if (result.undeleted() != null) {
      parts.add("expired backups could not be deleted: " + result.undeleted());
    }
    if (result.warning() != null) {
      parts.add("warning: " + result.warning());
    }
    return ConditionValue.ofTrue(Reason.BACKUP_COMPLETED, String.join("; ", parts));
  }
}
