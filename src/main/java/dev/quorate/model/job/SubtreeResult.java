package dev.quorate.model.job;

import java.util.List;

/**
 * The result of the pod of a {@code ZookeeperRestore}, which it writes as JSON to its termination
 * message.
 *
 * @param message what the pod did, or why it failed
 * @param conflictPaths the first conflicts; a termination message holds only 4096 bytes
 */
public record SubtreeResult(
    boolean succeeded,
    String message,
    int created,
    int deleted,
    int conflicts,
    List<String> conflictPaths) {
  private static final int MAX_MESSAGE_LENGTH = 1000;

  /** Creates a result without numbers. */
  public static SubtreeResult of(boolean succeeded, String message) {
    return new SubtreeResult(
        succeeded,
        message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)),
        0,
        0,
        0,
        List.of());
  }
}
