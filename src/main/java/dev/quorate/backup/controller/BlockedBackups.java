package dev.quorate.backup.controller;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Tells a schedule's backup that cannot start from one that is starting or running. */
record BlockedBackups(KubernetesClient client) {
  /** A backup may wait five minutes for a voter before it gets a pod. */
  private static final Duration MAX_WAIT_FOR_POD = Duration.ofMinutes(6);

  /** Returns the condition of the schedule, if its unfinished backup is stalled or late. */
  Optional<ConditionValue> findBlocker(ZookeeperBackup backup, Instant now) {
    return BackupConditions.findReady(backup)
        .filter(ready ->
            Reason.parse(ready.reason()).filter(Reason::needsManualAction).isPresent()
                || isLate(backup, now))
        .map(ready ->
            ConditionValue.ofFalse(
                Reason.BACKUP_BLOCKED,
                "backup %s cannot start: %s".formatted(OwnedPods.name(backup), ready.message())));
  }

  private boolean isLate(ZookeeperBackup backup, Instant now) {
    var created = OwnedPods.creationTime(backup);
    if (created.plus(OwnedPods.START_TIMEOUT).isAfter(now)) {
      return false;
    }
    var namespace = backup.getMetadata().getNamespace();
    var candidates = client.pods().inNamespace(namespace).withLabel(Labels.BACKUP_OF).list();
    var pods = OwnedPods.of(backup, candidates.getItems(), now);
    if (pods.all().stream().anyMatch(pod -> BackupPodResults.read(pod).isPresent())) {
      return false;
    }
    return pods.unfinished().isEmpty()
        ? created.plus(MAX_WAIT_FOR_POD).isBefore(now)
        : pods.unfinished().stream()
            .allMatch(pod -> !JobPodStatus.isRunning(pod) && pods.isLate(pod));
  }
}
