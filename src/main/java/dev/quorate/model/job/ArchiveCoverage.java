package dev.quorate.model.job;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The times that the backup storage can restore. A log archive pod derives them from the stored
 * files and logs them as JSON, because the operator has no access to the storage.
 *
 * @param checked when the pod listed the storage
 * @param ranges the newest ranges, oldest first
 * @param hasGap whether transactions of the ensemble's current history are missing
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ArchiveCoverage(Instant checked, List<Range> ranges, boolean hasGap) {
  /** The longest time between two reports of a pod. */
  public static final Duration REPORT_INTERVAL = Duration.ofMinutes(15);

  private static final String LOG_PREFIX = "restorable times: ";

  public ArchiveCoverage {
    ranges = List.copyOf(ranges);
  }

  /**
   * A period in which every time can be restored.
   *
   * @param to null for the range that the pod extends
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Range(Instant from, Instant to) {}

  /** Returns the message for the log of the pod. */
  public String toLogMessage() {
    return LOG_PREFIX + TaskJson.write(this);
  }

  /** Returns the report in a log line; empty if the line has none or is incomplete. */
  public static Optional<ArchiveCoverage> parse(String line) {
    int start = line.indexOf(LOG_PREFIX + "{");
    if (start < 0) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          TaskJson.read(line.substring(start + LOG_PREFIX.length()), ArchiveCoverage.class));
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }
}
