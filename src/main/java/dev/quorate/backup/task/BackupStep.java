package dev.quorate.backup.task;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A step of a backup. The backup pod logs its progress, and the operator copies it to the status.
 */
public enum BackupStep {
  COPY("copying the data from the leader"),
  LOAD("checking the copied data"),
  WRITE("writing the backup file"),
  VERIFY("reading the backup file back"),
  UPLOAD("storing the backup file");

  private static final Pattern MESSAGE = Pattern.compile("step \\d of \\d, [\\w ,.:]{1,100}$");

  private final String activity;

  BackupStep(String activity) {
    this.activity = activity;
  }

  /**
   * Returns the message for the log of the pod.
   *
   * @param progress for example {@code 120MiB so far}
   */
  @SuppressWarnings("EnumOrdinal") // The steps are declared in their order.
  public String toLogMessage(String progress) {
    return "step %d of %d, %s: %s".formatted(ordinal() + 1, values().length, activity, progress);
  }

  /** Returns the message in a log line; empty if the line is about something else. */
  public static Optional<String> findMessage(String line) {
    return MESSAGE.matcher(line).results().map(MatchResult::group).findFirst();
  }
}
