package dev.quorate.backup.controller;

import dev.quorate.api.Condition;
import dev.quorate.api.TimeRangeStatus;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.backup.task.ArchiveCoverage;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The restorable ranges and the LogContinuous condition of a schedule. They follow the report of a
 * log archive pod, and keep their previous values while there is none.
 *
 * @param ranges null if they are unknown
 */
record RestorableTimes(List<TimeRangeStatus> ranges, Optional<ConditionValue> condition) {
  static final String CONDITION_TYPE = "LogContinuous";
  private static final RestorableTimes NONE = new RestorableTimes(null, Optional.empty());

  /** A pod stays ready for some time after its last upload, which also ends before the present. */
  private static final Duration MAX_ARCHIVE_LAG = Duration.ofMinutes(5);

  /** Separates the newest gap from the ranges in a message. */
  private static final String RANGES = "; restorable: ";

  /**
   * Computes the values for the next status.
   *
   * @param stopped since when no pod is archiving; empty while one is
   */
  static RestorableTimes of(
      ZookeeperBackupSchedule schedule,
      Optional<ArchiveCoverage> report,
      Optional<Instant> stopped) {
    if (!Boolean.TRUE.equals(schedule.getSpec().continuous())) {
      return NONE;
    }
    var times =
        report
            .map(found -> found.failure() == null ? reported(found) : unknown(schedule, found))
            .orElseGet(() -> previous(schedule));
    return stopped.map(time -> times.endAt(time.minus(MAX_ARCHIVE_LAG))).orElse(times);
  }

  private static RestorableTimes reported(ArchiveCoverage report) {
    var ranges =
        report.ranges().stream()
            .map(range ->
                new TimeRangeStatus(range.from().toString(), Objects.toString(range.to(), null)))
            .toList();
    var listed =
        ranges.stream()
            .map(range ->
                "%s to %s"
                    .formatted(
                        range.from(), Objects.toString(range.to(), "the end of the archive")))
            .collect(Collectors.joining(", "));
    var suffix = RANGES + (ranges.isEmpty() ? "nothing" : listed);
    var gapEnd = ranges.isEmpty() ? "its end" : ranges.getLast().from();
    return new RestorableTimes(
        ranges,
        Optional.of(
            report.hasGap()
                ? ConditionValue.ofFalse(
                    Reason.LOG_GAP, "the archive has a gap before " + gapEnd + suffix)
                : ConditionValue.ofTrue(
                    Reason.LOG_CONTINUOUS, "the archive of the current data has no gap" + suffix)));
  }

  /** The earlier ranges stay, but only up to the last report that can have confirmed them. */
  private static RestorableTimes unknown(ZookeeperBackupSchedule schedule, ArchiveCoverage report) {
    var confirmed = report.checked().minus(ArchiveCoverage.REPORT_INTERVAL).minus(MAX_ARCHIVE_LAG);
    return new RestorableTimes(
        previous(schedule).endAt(confirmed).ranges(),
        Optional.of(
            ConditionValue.ofUnknown(
                Reason.RESTORABLE_TIMES_UNKNOWN,
                "the log pod cannot determine the restorable times: " + report.failure())));
  }

  private static RestorableTimes previous(ZookeeperBackupSchedule schedule) {
    var status = schedule.getStatus();
    return status == null
        ? NONE
        : new RestorableTimes(
            status.restorable(),
            Conditions.find(status.conditions(), CONDITION_TYPE).map(RestorableTimes::toValue));
  }

  private static ConditionValue toValue(Condition condition) {
    return switch (condition.status()) {
      case "True" -> ConditionValue.ofTrue(Reason.LOG_CONTINUOUS, condition.message());
      case "False" -> ConditionValue.ofFalse(Reason.LOG_GAP, condition.message());
      default -> ConditionValue.ofUnknown(Reason.RESTORABLE_TIMES_UNKNOWN, condition.message());
    };
  }

  private RestorableTimes endAt(Instant end) {
    var to = end.truncatedTo(ChronoUnit.SECONDS).toString();
    return ranges == null
        ? this
        : new RestorableTimes(
            ranges.stream()
                .filter(range -> range.to() != null || Instant.parse(range.from()).isBefore(end))
                .map(range -> new TimeRangeStatus(range.from(), Objects.toString(range.to(), to)))
                .toList(),
            condition);
  }

  /** Returns a warning if the newest gap is not the one in the current status. */
  Optional<ClusterEvent> findNewGap(ZookeeperBackupSchedule schedule) {
    return condition
        .filter(value -> value.reason() == Reason.LOG_GAP)
        .filter(_ -> !newestGap().equals(previous(schedule).newestGap()))
        .map(value -> ClusterEvent.of(value.reason(), value.message()));
  }

  private Optional<String> newestGap() {
    return condition.map(value -> value.message().split(RANGES, -1)[0]);
  }
}
