package dev.quorate.ensemble.state;

import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.model.DataSize;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;

/**
 * How long a member needs to write and to load its current data. Elections, restarts and joins take
 * longer as these times grow. The members' own measurements are used if they fit the current data
 * size. Otherwise the times are derived from that size.
 *
 * @param snapshot the time to write a snapshot
 * @param load the time to load the data at startup
 * @param isMeasured whether the snapshot time comes from a member's measurement
 */
public record DataTimes(Duration snapshot, Duration load, boolean isMeasured) {
  /** Rates of the test machine in docs/reference/performance.md, in nanoseconds. */
  private static final Rate SNAPSHOT_RATE = new Rate(1500, 2);

  private static final Rate LOAD_RATE = new Rate(2500, 3);

  /**
   * Servers report averages since their start. An average this far below the expected time is from
   * when there was less data.
   */
  private static final double MIN_SHARE_OF_EXPECTED = 0.5;

  /** A time this far above the expected one comes from a stall, and not from the data. */
  private static final double MAX_MULTIPLE_OF_EXPECTED = 20;

  /** The time for an election and for clients to reconnect, without the snapshot. */
  private static final Duration ELECTION = Duration.ofMillis(600);

  /** A sync may take twice as long as expected, for example under load. */
  private static final int TIMEOUT_MARGIN = 2;

  private static final int INIT_LIMIT_STEP = 10;
  private static final double NANOS_PER_MILLI = 1e6;

  private record Rate(long nanosPerZnode, long nanosPerByte) {
    double expectedMillis(DataSize size) {
      return (size.znodes() * nanosPerZnode + size.bytes() * nanosPerByte) / NANOS_PER_MILLI;
    }
  }

  /** Returns the times of the slowest member; empty if no member reports its data size. */
  public static Optional<DataTimes> of(ObservedState state) {
    return of(state.members().values().stream().flatMap(m -> m.serving().stream()).toList());
  }

  /** Returns the times of the slowest server; empty if none reports its data size. */
  public static Optional<DataTimes> of(List<Serving> servers) {
    return servers.stream()
        .flatMap(server -> server.load().ifKnown().stream())
        .map(load ->
            new DataSize(Math.max(0, load.znodes()), Math.max(0, load.dataSize().orElse(0)), 0))
        .max(Comparator.comparingLong(DataSize::snapshotBytes))
        .map(size -> of(size, servers));
  }

  private static DataTimes of(DataSize size, List<Serving> servers) {
    double expectedSnapshot = SNAPSHOT_RATE.expectedMillis(size);
    double expectedLoad = LOAD_RATE.expectedMillis(size);
    var snapshot = measured(servers, ServerFacts.Timings::snapshotMillis, expectedSnapshot);
    var load = measured(servers, ServerFacts.Timings::loadMillis, expectedLoad);
    return new DataTimes(
        Duration.ofMillis(Math.round(snapshot.orElse(expectedSnapshot))),
        Duration.ofMillis(Math.round(load.orElse(expectedLoad))),
        snapshot.isPresent());
  }

  private static OptionalDouble measured(
      List<Serving> servers, Function<ServerFacts.Timings, OptionalDouble> time, double expected) {
    return servers.stream()
        .flatMapToDouble(server -> time.apply(server.timings()).stream())
        .filter(millis -> millis >= MIN_SHARE_OF_EXPECTED * expected)
        .map(millis -> Math.min(millis, MAX_MULTIPLE_OF_EXPECTED * expected))
        .max();
  }

  /** Returns how long writes pause when the leader stops: its successor first writes a snapshot. */
  public Duration writePause() {
    return ELECTION.plus(snapshot);
  }

  /** Returns how long a member needs to copy the leader's data and to store it. */
  public Duration fullSync() {
    return load.plus(snapshot);
  }

  /** Returns the shortest safe value of {@code initLimit} × {@code tickTime}. */
  public Duration requiredInitLimit() {
    return fullSync().multipliedBy(TIMEOUT_MARGIN);
  }

  /** Returns a value for {@code initLimit}, in ticks, that is still enough if the data doubles. */
  public long recommendedInitLimit(long tickMillis) {
    long ticks = Math.ceilDiv(2 * requiredInitLimit().toMillis(), tickMillis);
    return Math.max(1, Math.ceilDiv(ticks, INIT_LIMIT_STEP)) * INIT_LIMIT_STEP;
  }
}
