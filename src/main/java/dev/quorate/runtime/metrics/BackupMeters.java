package dev.quorate.runtime.metrics;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Exports, for each backup schedule, the time of its newest backup and the state of its transaction
 * log archive, and the results of restore checks. Thread-safe.
 */
public final class BackupMeters {
  private final Map<Labels, ScheduleValues> schedules = new ConcurrentHashMap<>();

  private final Map<Labels, CheckValues> checks = new ConcurrentHashMap<>();

  /** The values of a resource that refers to an ensemble. */
  interface Values {
    String ensemble();
  }

  /**
   * The metric values of one schedule.
   *
   * @param newestBackupAt when the last successful backup was taken; before the first one, when the
   *     schedule was created
   * @param isLogArchived whether transactions are being archived; empty for a schedule without a
   *     transaction log archive
   * @param archiveEndedAt when archiving stopped; empty while it is running
   */
  public record ScheduleValues(
      String ensemble,
      Instant newestBackupAt,
      boolean isOverdue,
      Optional<Boolean> isLogArchived,
      Optional<Instant> archiveEndedAt)
      implements Values {}

  /** Records the current values of a schedule. */
  public void record(String namespace, String name, ScheduleValues values) {
    schedules.put(Labels.of("namespace", namespace, "schedule", name), values);
  }

  /** Removes the series of a schedule that was deleted or no longer takes backups. */
  public void remove(String namespace, String name) {
    schedules.remove(Labels.of("namespace", namespace, "schedule", name));
  }

  /**
   * The metric values of one restore check.
   *
   * @param dataTime the time of the newest data that it has restored
   */
  public record CheckValues(String ensemble, Optional<Instant> dataTime, boolean isFailing)
      implements Values {}

  /** Records the current values of a restore check. */
  public void recordCheck(String namespace, String name, CheckValues values) {
    checks.put(Labels.of("namespace", namespace, "restore", name), values);
  }

  /** Removes the series of a restore check that was deleted. */
  public void removeCheck(String namespace, String name) {
    checks.remove(Labels.of("namespace", namespace, "restore", name));
  }

  public Stream<MetricSnapshot> snapshots() {
    return Stream.of(
            gauge(
                Metric.RESTORE_CHECK_DATA,
                checks,
                values -> values.dataTime().map(Instant::getEpochSecond)),
            gauge(
                Metric.RESTORE_CHECK_FAILING,
                checks,
                values -> Optional.of(values.isFailing() ? 1L : 0L)),
            gauge(
                Metric.BACKUP_NEWEST,
                schedules,
                values -> Optional.of(values.newestBackupAt().getEpochSecond())),
            gauge(
                Metric.BACKUP_OVERDUE,
                schedules,
                values -> Optional.of(values.isOverdue() ? 1L : 0L)),
            gauge(
                Metric.BACKUP_LOG_STORED,
                schedules,
                values -> values.isLogArchived().map(isArchived -> isArchived ? 1L : 0L)),
            gauge(
                Metric.BACKUP_LOG_END,
                schedules,
                values -> values.archiveEndedAt().map(Instant::getEpochSecond)))
        .filter(gauge -> !gauge.getDataPoints().isEmpty());
  }

  private static <V extends Values> MetricSnapshot gauge(
      Metric metric, Map<Labels, V> series, Function<V, Optional<Long>> value) {
    var gauge = GaugeSnapshot.builder().name(metric.family()).help(metric.help());
    series.forEach((labels, values) -> {
      var point =
          GaugeDataPointSnapshot.builder().labels(labels.add("ensemble", values.ensemble()));
      value.apply(values).ifPresent(number -> gauge.dataPoint(point.value(number).build()));
    });
    return gauge.build();
  }
}
