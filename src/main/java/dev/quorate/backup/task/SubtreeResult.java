package dev.quorate.backup.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.quorate.model.RequestExpiry;
import dev.quorate.model.job.JobResult;
import dev.quorate.model.job.TaskJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/**
 * The result of the pod of a {@code ZookeeperRestore}, which it writes as JSON to its termination
 * message.
 *
 * @param message what the pod did, or why it failed
 * @param conflictPaths the first conflicts
 * @param dataTime the time of the last restored transaction, or of the backup if no transaction
 *     followed it; null if nothing was restored or planned, and from a pod of an earlier release
 * @param lastZxid the zxid of that transaction in hexadecimal; null in the same cases
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record SubtreeResult(
    boolean succeeded,
    String message,
    int created,
    int deleted,
    int conflicts,
    List<String> conflictPaths,
    Instant dataTime,
    String lastZxid)
    implements JobResult {
  /** Kubernetes truncates a longer termination message, which then has no readable result. */
  private static final int MAX_BYTES = 4096;

  public SubtreeResult withMessage(String text) {
    return new SubtreeResult(
        succeeded, text, created, deleted, conflicts, conflictPaths, dataTime, lastZxid);
  }

  /** Creates a result without numbers. */
  public static SubtreeResult of(boolean succeeded, String message) {
    return new SubtreeResult(succeeded, message, 0, 0, 0, List.of(), null, null).shortened();
  }

  /** Creates the result of a restore that has waited too long (invariant I14). */
  public static SubtreeResult expired(String cause) {
    return of(
        false,
        "the restore expired, because it could not start or continue within %s (%s); if you still want it, create a ZookeeperRestore with a new name"
            .formatted(RequestExpiry.TEXT, cause));
  }

  /** Returns a result that fits into a termination message. It drops paths first, and then text. */
  public SubtreeResult shortened() {
    if (TaskJson.write(this).getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES) {
      return this;
    }
    return new SubtreeResult(
            succeeded,
            conflictPaths.isEmpty() ? message.substring(0, message.length() / 2) : message,
            created,
            deleted,
            conflicts,
            conflictPaths.subList(0, Math.max(0, conflictPaths.size() - 1)),
            dataTime,
            lastZxid)
        .shortened();
  }
}
