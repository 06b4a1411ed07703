package dev.quorate.backup.task;

import dev.quorate.model.job.JobResult;
import java.time.Instant;

/**
 * The result of a restore check, which its pod writes as JSON to its termination message.
 *
 * @param dataTime the time up to which the restored data has every write; null if the check failed
 * @param hasDamagedFiles whether the message names lost files, which the restored data did not need
 * @param backupIntervalMinutes the time between scheduled backups, during which the data does not
 *     advance; null if the ensemble has a log archive, or the check failed
 */
public record RestoreCheckResult(
    Instant dataTime, String message, boolean hasDamagedFiles, Long backupIntervalMinutes)
    implements JobResult {
  /** Creates the result of a check that has failed, or has found an archive and no damage. */
  public RestoreCheckResult(Instant dataTime, String message) {
    this(dataTime, message, false, null);
  }
}
