package dev.quorate.backup.controller;

import dev.quorate.api.Condition;
import dev.quorate.model.ConditionValue;
import dev.quorate.model.Reason;
import dev.quorate.runtime.resource.StatusConditions;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the Ready and Stalled conditions of ZookeeperBackup and ZookeeperBackupSchedule resources.
 */
final class BackupConditions {
  private BackupConditions() {}

  /** A failed backup is stalled, because it is not retried. */
  static List<Condition> ofBackup(StatusConditions conditions, ConditionValue ready) {
    return of(
        conditions,
        ready,
        ready.reason() == Reason.BACKUP_FAILED || ready.reason().needsManualAction());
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
