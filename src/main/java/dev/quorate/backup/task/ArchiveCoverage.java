package dev.quorate.backup.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.quorate.model.job.TaskJson;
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
 * @param failure why the pod cannot determine the times; null if it can
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ArchiveCoverage(Instant checked, List<Range> ranges, boolean hasGap, String failure) {
  /** The longest time between two reports of a pod. */
  public static final Duration REPORT_INTERVAL = Duration.ofMinutes(15);

  private static final String LOG_PREFIX = "restorable times: ";

  /** A separate prefix, so that no reader mistakes a failure for an archive without a gap. */
  private static final String FAILURE_PREFIX = "the restorable times are unknown, will retry: ";

  public ArchiveCoverage {
    ranges = List.copyOf(ranges);
  }

  /** Creates the report of a pod that has determined the times. */
  public ArchiveCoverage(Instant checked, List<Range> ranges, boolean hasGap) {
    this(checked, ranges, hasGap, null);
  }

  /** Creates the report of a pod that cannot determine the times. */
  public static ArchiveCoverage unknown(Instant checked, String failure) {
    return new ArchiveCoverage(checked, List.of(), false, failure);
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
    return (failure == null ? LOG_PREFIX : FAILURE_PREFIX) + TaskJson.write(this);
  }

  /** Returns the report in a log line; empty if the line has none or is incomplete. */
  public static Optional<ArchiveCoverage> parse(String line) {
    var prefix = line.contains(FAILURE_PREFIX + "{") ? FAILURE_PREFIX : LOG_PREFIX;
    int start = line.indexOf(prefix + "{");
    if (start < 0) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          TaskJson.read(line.substring(start + prefix.length()), ArchiveCoverage.class));
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }
}
