package dev.quorate.model.job;

import java.time.Instant;

/**
 * The result of a restore check, which its pod writes as JSON to its termination message.
 *
 * @param dataTime the time up to which the restored data has every write; null if the check failed
 * @param hasDamagedFiles whether the message names lost files, which the restored data did not need
 */
public record RestoreCheckResult(Instant dataTime, String message, boolean hasDamagedFiles) {
  /** Creates the result of a check that has failed, or has found no other damage. */
  public RestoreCheckResult(Instant dataTime, String message) {
    this(dataTime, message, false);
  }
}
