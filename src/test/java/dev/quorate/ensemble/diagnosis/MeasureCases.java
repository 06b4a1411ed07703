package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.model.DataSize;
import dev.quorate.model.PerformanceProbeResult;
import dev.quorate.testing.ObservedStates;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.UnaryOperator;

/** For each rule with a threshold, builds samples in which the rule measures a given value. */
final class MeasureCases {
  /** The member that the cases are about, unless they name another. */
  static final int LEADER_ID = 2;

  private static final long MANY = 1_000_000;
  private static final double COUNTER_SIZE = 4294967296.0;
  private static final double MEBIBYTE = 1 << 20;

  /**
   * Two samples of an ensemble, one minute apart.
   *
   * @param memberId the member that has the value
   */
  record Case(EnsembleSampleBuilder before, EnsembleSampleBuilder after, int memberId) {}

  private MeasureCases() {}

  /** Returns the cases by rule name. */
  static Map<String, DoubleFunction<Case>> all() {
    Map<String, DoubleFunction<Case>> cases = new LinkedHashMap<>();
    cases.putAll(gauges());
    cases.putAll(counters());
    cases.putAll(averages());
    cases.putAll(states());
    return cases;
  }

  private static Map<String, DoubleFunction<Case>> gauges() {
    Map<String, DoubleFunction<Case>> cases = new LinkedHashMap<>();
    cases.put(
        "RequestQueue",
        x -> currentValue(s -> s.withMetric(DiagnosticMetric.OUTSTANDING_REQUESTS, x)));
    cases.put(
        "PendingSyncs",
        x -> currentValue(s -> s.withMetric(LEADER_ID, DiagnosticMetric.PENDING_SYNCS, x)));
    cases.put(
        "QuotaNearlyUsed", x -> currentValue(s -> s.withMetric(DiagnosticMetric.QUOTA_USED, x)));
    cases.put("TooManyNodes", x -> currentValue(s -> s.withMetric(DiagnosticMetric.ZNODES, x)));
    cases.put("TooManyWatches", x -> currentValue(s -> s.withMetric(DiagnosticMetric.WATCHES, x)));
    cases.put(
        "DataTooLarge",
        x -> currentValue(s -> s.withMetric(DiagnosticMetric.DATA_BYTES, x * MEBIBYTE)));
    cases.put("DataDivergence", x -> currentValue(s -> s.withDivergence(x, LEADER_ID)));
    cases.put(
        "HeapPressure",
        x ->
            currentValue(s ->
                s.withMetric(DiagnosticMetric.OLD_HEAP_USED, x)
                    .withMetric(DiagnosticMetric.OLD_HEAP_LARGEST, 100)));
    long emptyServer = new DataSize(0, 0, 0).heapBytes();
    cases.put(
        "HeapFilling",
        x ->
            currentValue(s ->
                s.withMetric(DiagnosticMetric.ZNODES, 0)
                    .withMetric(DiagnosticMetric.DATA_BYTES, x * 10 * MEBIBYTE - emptyServer)
                    .withMetric(DiagnosticMetric.OLD_HEAP_LARGEST, 1000 * MEBIBYTE)));
    cases.put(
        "FileDescriptors",
        x ->
            currentValue(s ->
                s.withMetric(DiagnosticMetric.OPEN_FILES, x)
                    .withMetric(DiagnosticMetric.MOST_FILES, 100)));
    cases.put("DiskFilling", x -> currentValue(s -> s.withVolumeUsage(LEADER_ID, x)));
    cases.put(
        "SlowSync",
        x ->
            currentValue(s ->
                s.withMetric(DiagnosticMetric.SYNC_TIME, 200 * x)
                    .withMetric(DiagnosticMetric.SYNC_COUNT, 1)
                    .withEffectiveSetting("tickTime", "2000")
                    .withEffectiveSetting("initLimit", "10")));
    cases.put(
        "ConnectionImbalance",
        x ->
            currentValue(s ->
                s.withMetric(DiagnosticMetric.CONNECTIONS, 300 * (3 - x) / 2)
                    .withMetric(LEADER_ID, DiagnosticMetric.CONNECTIONS, 300 * x)));
    return cases;
  }

  /** Rules that measure the increase of a value within the minute. */
  private static Map<String, DoubleFunction<Case>> counters() {
    Map<String, DoubleFunction<Case>> cases = new LinkedHashMap<>();
    cases.put(
        "OversizeData",
        x ->
            new Case(
                EnsembleSampleBuilder.healthy().withMetric(DiagnosticMetric.LARGEST_RESPONSE, -1),
                EnsembleSampleBuilder.healthy()
                    .withMetric(DiagnosticMetric.LARGEST_RESPONSE, 10 * x)
                    .withDesiredSetting("jute.maxbuffer", "1000"),
                LEADER_ID));
    cases.put("UnrecoverableError", x -> counterIncrease(DiagnosticMetric.UNRECOVERABLE_ERRORS, x));
    cases.put("SyncLoops", x -> counterIncrease(DiagnosticMetric.SNAP_SYNCS, x));
    cases.put("LongPauses", x -> counterIncrease(DiagnosticMetric.PAUSE_TIME, x));
    cases.put("ProcessorLimit", MeasureCases::cpuUsageOfTwoCores);
    cases.put("ThrottlingActive", x -> counterIncrease(DiagnosticMetric.THROTTLED_OPERATIONS, x));
    cases.put("ConnectionLimit", x -> counterIncrease(DiagnosticMetric.CONNECTIONS_REJECTED, x));
    cases.put("AuthFailures", x -> counterIncrease(DiagnosticMetric.AUTH_FAILED, x));
    cases.put("SaslLoginFailures", x -> counterIncrease(DiagnosticMetric.SASL_LOGIN_FAILURES, x));
    cases.put("SessionsExpiring", x -> counterIncrease(DiagnosticMetric.SESSIONS_EXPIRED, 60 * x));
    cases.put(
        "EphemeralSurge",
        x ->
            new Case(
                EnsembleSampleBuilder.healthy().withMetric(DiagnosticMetric.EPHEMERALS, 1000),
                EnsembleSampleBuilder.healthy()
                    .withMetric(DiagnosticMetric.EPHEMERALS, 1000 - 10 * x),
                LEADER_ID));
    return cases;
  }

  private static Map<String, DoubleFunction<Case>> averages() {
    Map<String, DoubleFunction<Case>> cases = new LinkedHashMap<>();
    cases.put(
        "SlowLogDisk",
        x -> averageDuration(DiagnosticMetric.FSYNC_TIME, DiagnosticMetric.FSYNC_COUNT, x));
    cases.put(
        "SlowSnapshots",
        x -> averageDuration(DiagnosticMetric.SNAPSHOT_TIME, DiagnosticMetric.SNAPSHOT_COUNT, x));
    cases.put(
        "SlowElection",
        x -> averageDuration(DiagnosticMetric.ELECTION_TIME, DiagnosticMetric.ELECTION_COUNT, x));
    cases.put(
        "SlowReads", x -> percentile(DiagnosticMetric.READ_P99, DiagnosticMetric.READ_COUNT, x));
    cases.put(
        "SlowWrites",
        x -> percentile(DiagnosticMetric.UPDATE_P99, DiagnosticMetric.UPDATE_COUNT, x));
    return cases;
  }

  /** Rules that use the members' state instead of {@code mntr} metrics. */
  private static Map<String, DoubleFunction<Case>> states() {
    Map<String, DoubleFunction<Case>> cases = new LinkedHashMap<>();
    cases.put(
        "LaggingMember",
        x ->
            new Case(
                EnsembleSampleBuilder.healthy(),
                EnsembleSampleBuilder.healthy().withState(s -> behind(s, (long) x)),
                3));
    cases.put(
        "LeaderFlapping",
        x -> currentValue(s -> s.withState(states -> ahead(states, (long) x << 32))));
    cases.put(
        "ZxidRollOver",
        x ->
            currentValue(
                s -> s.withState(states -> ahead(states, (long) (x * COUNTER_SIZE / 100) - 1007))));
    cases.put("ProbeSlow", x -> currentValue(s -> s.withProbeRounds(LEADER_ID, rounds(x))));
    cases.put(
        "ContainerRestarted",
        x -> currentValue(s -> s.withMember(LEADER_ID, m -> m.restarts = (int) x)));
    return cases;
  }

  /** Five rounds whose slowest request takes that many milliseconds, and one outlier. */
  private static PerformanceProbeResult[] rounds(double millis) {
    var quick = Duration.ofMillis(1);
    var slow = Duration.ofNanos(Math.round(millis * 1_000_000));
    var rounds = new PerformanceProbeResult[6];
    Arrays.fill(rounds, new PerformanceProbeResult.Passed(quick, quick, quick, slow));
    rounds[2] = new PerformanceProbeResult.Passed(Duration.ofSeconds(3), quick, quick, quick);
    return rounds;
  }

  /** Advances the leader's zxid by the given number of transactions. */
  private static void ahead(ObservedStates states, long transactions) {
    states.lagging(LEADER_ID, -transactions).leader(LEADER_ID);
  }

  /**
   * Makes member 3 lag by the given number of transactions, in an epoch that has enough of them.
   */
  private static void behind(ObservedStates states, long transactions) {
    ahead(states, MANY);
    states.lagging(1, -MANY).lagging(3, transactions - MANY);
  }

  private static Case currentValue(UnaryOperator<EnsembleSampleBuilder> change) {
    return new Case(
        EnsembleSampleBuilder.healthy(), change.apply(EnsembleSampleBuilder.healthy()), LEADER_ID);
  }

  private static Case counterIncrease(DiagnosticMetric metric, double by) {
    return new Case(
        EnsembleSampleBuilder.healthy().withMetric(metric, 7),
        EnsembleSampleBuilder.healthy().withMetric(metric, 7 + by),
        LEADER_ID);
  }

  private static Case cpuUsageOfTwoCores(double percent) {
    return new Case(
        EnsembleSampleBuilder.healthy().withMetric(LEADER_ID, DiagnosticMetric.PROCESSOR_TIME, 7),
        EnsembleSampleBuilder.healthy()
            .withMetric(LEADER_ID, DiagnosticMetric.PROCESSOR_TIME, 7 + 1.2 * percent)
            .withCpuLimit(LEADER_ID, 2),
        LEADER_ID);
  }

  /** Uses enough operations for an average, but few enough that they fit into the minute. */
  private static Case averageDuration(DiagnosticMetric sum, DiagnosticMetric count, double each) {
    int times = count == DiagnosticMetric.FSYNC_COUNT ? 20 : 4;
    return new Case(
        EnsembleSampleBuilder.healthy().withMetric(sum, 5).withMetric(count, 5),
        EnsembleSampleBuilder.healthy()
            .withMetric(sum, 5 + times * each)
            .withMetric(count, 5 + times),
        LEADER_ID);
  }

  private static Case percentile(DiagnosticMetric p99, DiagnosticMetric count, double value) {
    return new Case(
        EnsembleSampleBuilder.healthy().withMetric(count, 5),
        EnsembleSampleBuilder.healthy().withMetric(count, 105).withMetric(p99, value),
        LEADER_ID);
  }
}
