package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.ensemble.state.health.CrashCause;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.zookeeper.fourletter.ConfReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts which volumes will be full soon, for automatic volume expansion. It extrapolates the
 * file sizes that ZooKeeper reports, and treats a volume as full if the server's termination
 * message says so. The record is immutable: {@link #next} returns the forecast after one more
 * sample (a periodic reading of the members).
 *
 * @param usageByPvc the usage by PVC name
 */
public record VolumeForecast(Map<String, Usage> usageByPvc) {
  public static final VolumeForecast EMPTY = new VolumeForecast(Map.of());

  /**
   * Lower than the diagnosis's warning threshold. A new snapshot needs free disk space in addition
   * to the snapshots that it replaces.
   */
  private static final double FILL_THRESHOLD = 0.7;

  /**
   * How far sustained growth is extrapolated: the time that a storage driver may need to expand a
   * volume.
   */
  private static final Duration HORIZON = Duration.ofMinutes(5);

  /**
   * How far a single jump is extrapolated. It is usually a new snapshot or log file, and does not
   * continue.
   */
  private static final Duration SPIKE_HORIZON = Duration.ofMinutes(1);

  /**
   * The minimum time between measurements. A transaction log grows in steps, and one step between
   * two close samples would look like very fast growth.
   */
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(8);

  /** The used bytes at one point in time. */
  record Measurement(Instant at, double bytes) {
    double bytesPerSecondSince(Measurement earlier) {
      long millis = Duration.between(earlier.at, at).toMillis();
      return Math.max(0, (bytes - earlier.bytes) * 1000 / millis);
    }
  }

  /**
   * The usage of one volume.
   *
   * @param resizedAt when the volume was first seen with this capacity, or {@link Instant#EPOCH} if
   *     it was never resized
   * @param measurements the latest three measurements, newest first
   * @param ranOutOfSpace whether the server has exited for lack of disk space since the volume got
   *     this capacity
   */
  record Usage(
      long capacity, Instant resizedAt, List<Measurement> measurements, boolean ranOutOfSpace) {
    boolean isFilling() {
      return ranOutOfSpace
          || (!measurements.isEmpty() && expectedBytes() > FILL_THRESHOLD * capacity);
    }

    private double expectedBytes() {
      double speed =
          measurements.size() < 2
              ? 0
              : measurements.get(0).bytesPerSecondSince(measurements.get(1));
      double sustainedSpeed =
          measurements.size() < 3
              ? 0
              : Math.min(speed, measurements.get(1).bytesPerSecondSince(measurements.get(2)));
      return measurements.getFirst().bytes()
          + Math.max(speed * SPIKE_HORIZON.toSeconds(), sustainedSpeed * HORIZON.toSeconds());
    }
  }

  /** Returns the forecast after one more sample. */
  public VolumeForecast next(ObservedState state, Map<MemberId, ServerReport> reports) {
    Map<String, Usage> next = new HashMap<>();
    state.statefulSets().values().stream()
        .flatMap(set -> set.volumes().stream())
        .filter(volume -> volume.capacity().isPresent())
        .forEach(volume ->
            next.put(
                volume.pvcName(),
                nextUsage(
                    volume, state, reports.getOrDefault(volume.member(), ServerReport.EMPTY))));
    return new VolumeForecast(Map.copyOf(next));
  }

  private Usage nextUsage(VolumeFacts volume, ObservedState state, ServerReport report) {
    long capacity = volume.capacity().orElseThrow().getNumericalAmount().longValue();
    var before =
        usageByPvc.getOrDefault(
            volume.pvcName(), new Usage(capacity, Instant.EPOCH, List.of(), false));
    var resizedAt = before.capacity() == capacity ? before.resizedAt() : state.now();
    var key =
        volume.template().equals(MemberMount.DATALOG.volume())
            ? ConfReport.LOG_SIZE
            : ConfReport.DATA_SIZE;
    var used = report.number(key);
    List<Measurement> measurements =
        used.isEmpty()
            ? List.of()
            : addMeasurement(
                new Measurement(state.now(), used.getAsDouble()), before.measurements());
    var pod = state.member(volume.member()).pod();
    return new Usage(
        capacity,
        resizedAt,
        measurements,
        pod.filter(podFacts -> hasRunOutOfSpace(podFacts, volume, resizedAt)).isPresent());
  }

  private static List<Measurement> addMeasurement(Measurement now, List<Measurement> before) {
    return !before.isEmpty() && now.at().isBefore(before.getFirst().at().plus(MIN_INTERVAL))
        ? before
        : Stream.concat(Stream.of(now), before.stream().limit(2)).toList();
  }

  /** The start script names the full volumes. If it names none, either one may be full. */
  private static boolean mayBeFull(VolumeFacts volume, String message) {
    return message.contains("/" + volume.template() + " is full")
        || Stream.of("/data is full", "/datalog is full").noneMatch(message::contains);
  }

  private static boolean hasRunOutOfSpace(PodFacts pod, VolumeFacts volume, Instant since) {
    return pod.unrecoveredExit()
        .filter(exit -> mayBeFull(volume, exit.message()))
        .filter(exit -> CrashCause.NO_SPACE.findPhrase(exit.message()).isPresent())
        .flatMap(PodFacts.Exit::finishedAt)
        .filter(since::isBefore)
        .isPresent();
  }

  /** Returns the current capacity in bytes of each PVC that is full or will be full soon. */
  public Map<String, Long> fillingPvcs() {
    return usageByPvc.entrySet().stream()
        .filter(entry -> entry.getValue().isFilling())
        .collect(
            Collectors.toUnmodifiableMap(Map.Entry::getKey, entry -> entry.getValue().capacity()));
  }
}
