package dev.quorate.backup.controller;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.runtime.resource.StatusConditions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds and reads the Ready and Stalled conditions of backups, schedules and restores. */
final class BackupConditions {
  private BackupConditions() {}

  static Optional<Condition> findReady(ZookeeperBackup backup) {
    return Optional.ofNullable(backup.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), StatusConditions.READY));
  }

  static Optional<Condition> findReady(ZookeeperRestore restore) {
    return Optional.ofNullable(restore.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), StatusConditions.READY));
  }

  static String readyMessage(ZookeeperBackup backup) {
    return findReady(backup).map(Condition::message).orElse("");
  }

  /** Returns a blocker that ends when the state of the ensemble changes. */
  static Optional<ConditionValue> waitFor(String message) {
    return Optional.of(ConditionValue.ofFalse(Reason.WAITING_FOR_CLUSTER, message));
  }

  /** A failed backup is stalled, because it is not retried. */
  static List<Condition> ofBackup(StatusConditions conditions, ConditionValue ready) {
    boolean hasFailed = ready.reason() == Reason.BACKUP_FAILED;
    return of(conditions, ready, hasFailed || ready.reason().needsManualAction());
  }

  static List<Condition> ofSchedule(StatusConditions conditions, ConditionValue ready) {
    return of(conditions, ready, ready.reason().needsManualAction());
  }

  private static List<Condition> of(
      StatusConditions conditions, ConditionValue ready, boolean isStalled) {
    return Stream.concat(
            Stream.of(conditions.toCondition(StatusConditions.READY, ready)),
            conditions.stalled(ready, isStalled).stream())
        .toList();
  }
}
