package dev.quorate.model.job;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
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
    String lastZxid) {
  /** Kubernetes truncates a longer termination message, which then has no readable result. */
  private static final int MAX_BYTES = 4096;

  /** Creates a result without numbers. */
  public static SubtreeResult of(boolean succeeded, String message) {
    return new SubtreeResult(succeeded, message, 0, 0, 0, List.of(), null, null).shortened();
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
