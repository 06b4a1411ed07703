package dev.quorate.backup.controller;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.model.Reason;

/** The phase of a ZookeeperBackup, derived from the reason of its Ready condition. */
enum BackupPhase {
  UNFINISHED,
  COMPLETED,
  FAILED;

  static BackupPhase of(ZookeeperBackup backup) {
    var reason = BackupConditions.findReady(backup).map(Condition::reason).orElse("");
    if (reason.equals(Reason.BACKUP_COMPLETED.text())) {
      return COMPLETED;
    }
    return reason.equals(Reason.BACKUP_FAILED.text()) ? FAILED : UNFINISHED;
  }

  boolean isFinished() {
    return this != UNFINISHED;
  }
}
