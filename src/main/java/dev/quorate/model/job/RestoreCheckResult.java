package dev.quorate.model.job;

import java.time.Instant;

/**
 * The result of a restore check, which its pod writes as JSON to its termination message.
 *
 * @param dataTime the time up to which the restored data has every write; null if the check failed
 */
public record RestoreCheckResult(Instant dataTime, String message) {}
