package dev.quorate.model.job;

import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The result of a successful restore trial, in which a separate pod reads a backup to check it
 * before an in-place restore. The pod passes it to the operator in its termination message.
 *
 * @param size the size in bytes of a member's snapshot of the backup
 * @param hasAccessRecords whether the backup has records that the members must enforce
 */
public record RestoreTrialResult(long size, boolean hasAccessRecords) {
  private static final String WITH_RECORDS = ", and access records";
  private static final Pattern MESSAGE_PATTERN =
      Pattern.compile("it has (\\d{1,18}) bytes on a volume(" + WITH_RECORDS + ")?");

  public String toTerminationMessage() {
    return "it has %d bytes on a volume%s".formatted(size, hasAccessRecords ? WITH_RECORDS : "");
  }

  /** Returns whether a termination message reports access records. */
  public static boolean reportsAccessRecords(String terminationMessage) {
    return terminationMessage.strip().endsWith(WITH_RECORDS);
  }

  /**
   * Returns the size from a termination message, or empty if the message has a different format.
   */
  public static OptionalLong parseSize(String terminationMessage) {
    var matcher = MESSAGE_PATTERN.matcher(terminationMessage.strip());
    return matcher.matches()
        ? OptionalLong.of(Long.parseLong(matcher.group(1)))
        : OptionalLong.empty();
  }
}
