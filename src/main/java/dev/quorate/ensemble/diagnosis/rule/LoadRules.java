package dev.quorate.ensemble.diagnosis.rule;

import static dev.quorate.ensemble.diagnosis.rule.DiagnosticRule.rule;

import dev.quorate.ensemble.diagnosis.rule.Evaluation.Match;
import dev.quorate.ensemble.diagnosis.rule.RuleCheck.PerMember;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.diagnosis.sample.RejectedRequest;
import dev.quorate.ensemble.state.health.OversizedRecord;
import dev.quorate.model.spec.RecordLimit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The diagnostic rules for client load: request queues, latency, throttling, quotas, the number of
 * znodes and watches, and oversized records.
 */
public final class LoadRules {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration RECENT_WINDOW = Duration.ofMinutes(5);

  /** The number of requests that a meaningful 99th percentile needs. */
  private static final double MIN_REQUESTS = 100;

  private static final String RECORD_TOO_LARGE_SYMPTOM =
      "cannot read a transaction or a znode that is larger than jute.maxbuffer allows";

  public static final List<DiagnosticRule> ALL =
      List.of(
          rule("D10", "RequestQueue", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "cannot keep up with client requests",
                  "Requests take longer. When the queue is full, the server stops reading from"
                      + " client connections",
                  "Find the busiest clients, and check the member's disk and CPU. For read-heavy"
                      + " load, add observers",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(20),
                  ThresholdMeasure.perMember(
                          "outstanding requests",
                          "",
                          (_, m) -> m.metric(DiagnosticMetric.OUTSTANDING_REQUESTS))
                      .above(10)
                      .criticalAbove(100))
              .causing(
                  "SlowReads", "SlowWrites", "ProbeSlow", "SessionsExpiring", "ThrottlingActive"),
          rule("D12", "SlowWrites", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "has high write latency",
                  "Writes take longer, and clients with short session timeouts may lose their"
                      + " sessions",
                  "Check the disks first, then the network between the members, and then the CPU"
                      + " limit",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(20),
                  ThresholdMeasure.perMember(
                          "99th percentile of write latency", "ms", LoadRules::writeLatency)
                      .above(100)
                      .criticalAbove(1000))
              .causing("ProbeSlow"),
          rule("D13", "SlowReads", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "has high read latency",
                  "Reads take longer for the clients of this member",
                  "Look for large znodes, znodes with very many children, and JVM pauses",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(20),
                  ThresholdMeasure.perMember(
                          "99th percentile of read latency", "ms", LoadRules::readLatency)
                      .above(50)),
          rule("D21", "TooManyNodes", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "holds too many znodes",
                  "Each znode increases the heap usage, the snapshot size and the restart time",
                  "Find the subtree that grows, and delete unused znodes. For temporary data, use"
                      + " container or TTL znodes, which ZooKeeper deletes automatically",
                  SuggestedCommands.MOST_ZNODES)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.perMember(
                          "znodes", "", (_, m) -> m.metric(DiagnosticMetric.ZNODES))
                      .above(1_000_000)
                      .criticalAbove(5_000_000))
              .causing("HeapPressure", "SlowSnapshots"),
          rule("D25", "TooManyWatches", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "has too many watches",
                  "Watches use heap memory, and a single change can trigger notifications to many"
                      + " clients simultaneously",
                  "Find the clients whose number of watches keeps growing",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.perMember(
                          "watches", "", (_, m) -> m.metric(DiagnosticMetric.WATCHES))
                      .above(100_000)
                      .criticalAbove(1_000_000))
              .causing("HeapPressure"),
          rule("D32", "OversizeData", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "handles packets that are close to or above the size limit (jute.maxbuffer)",
                  "A client whose request or response exceeds the limit is disconnected on every"
                      + " attempt. An oversized write can also make followers fail",
                  "Find the znode that is too large or has too many children. If you increase"
                      + " jute.maxbuffer, increase it on both the servers and the clients",
                  SuggestedCommands.TREE)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.withWindow(RECENT_WINDOW),
                  ThresholdMeasure.perMember(
                          "largest recent packet relative to jute.maxbuffer",
                          "%",
                          LoadRules::percentOfMaxBuffer)
                      .above(70)
                      .criticalAbove(100)
                      .withDetail(m -> m.log().rejected().map(RejectedRequest::describe)))
              .causing("SlowReads", "SlowWrites"),
          rule("D57", "RecordTooLarge", ProblemArea.POD, Severity.CRITICAL)
              .withAdvice(
                  RECORD_TOO_LARGE_SYMPTOM,
                  "The member cannot start or sync. If a majority of the voters is affected, the"
                      + " ensemble has no quorum",
                  "Set jute.maxbuffer in spec.config to at least the size of the transaction or"
                      + " znode. Do not delete any PVC",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.clearingImmediately(),
                  new PerMember((_, member) -> checkRecordTooLarge(member)))
              .causing(
                  "ContainerRestarted",
                  "MemberMissing",
                  "OneFailureFromOutage",
                  "NoQuorum",
                  "LeaderFlapping",
                  "SlowElection",
                  "SyncLoops",
                  "OversizeData"),
          rule("D39", "QuotaNearlyUsed", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "has nearly reached the sum of the quotas below one top-level znode",
                  "When a soft quota is exceeded, ZooKeeper logs warnings. When a hard quota is"
                      + " exceeded and enforceQuota is enabled, ZooKeeper rejects writes",
                  "Find the affected quota, then delete unused znodes below its path or increase"
                      + " it: in spec.quota if a ZookeeperZnode manages the path, otherwise with setquota"
                      + " as the superuser."
                      + " ZooKeeper reports only the sum, which includes deleted"
                      + " quotas until the leader restarts",
                  SuggestedCommands.QUOTAS)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.ofLeader(
                          "quota usage", "%", (_, m) -> m.metric(DiagnosticMetric.QUOTA_USED))
                      .above(80)
                      .criticalAbove(90)),
          rule("D49", "ThrottlingActive", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "throttles client requests, or rejects large requests",
                  "Some clients see higher latency or get errors",
                  "Find the clients that cause the load. For read-heavy load, add observers",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  ThresholdMeasure.perMember(
                          "throttled or rejected requests per minute",
                          "",
                          LoadRules::throttledRequests)
                      .above(0)),
          rule("D50", "PendingSyncs", ProblemArea.CLIENTS, Severity.WARNING)
              .withAdvice(
                  "is slow to answer sync requests",
                  "Clients that call sync, for example to read the latest write, wait longer",
                  "Check the leader's disk and CPU, and check whether clients call sync more"
                      + " often than necessary",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(20),
                  ThresholdMeasure.perMember("pending syncs", "", LoadRules::pendingSyncs)
                      .above(10)));

  private LoadRules() {}

  private static OptionalDouble writeLatency(RecentSamples samples, MemberSample member) {
    return p99Latency(samples, member, DiagnosticMetric.UPDATE_P99, DiagnosticMetric.UPDATE_COUNT);
  }

  private static OptionalDouble readLatency(RecentSamples samples, MemberSample member) {
    return p99Latency(samples, member, DiagnosticMetric.READ_P99, DiagnosticMetric.READ_COUNT);
  }

  /**
   * Returns 0 if there were few requests. The percentile is then just the slowest request, or a
   * stale value if there were none.
   */
  private static OptionalDouble p99Latency(
      RecentSamples samples,
      MemberSample member,
      DiagnosticMetric percentile,
      DiagnosticMetric count) {
    boolean tooFewRequests =
        samples.increase(member, count, MINUTE).orElse(MIN_REQUESTS) == 0
            || samples.increase(member, count, RECENT_WINDOW).orElse(MIN_REQUESTS) < MIN_REQUESTS;
    return tooFewRequests ? OptionalDouble.of(0) : member.metric(percentile);
  }

  private static Evaluation checkRecordTooLarge(MemberSample member) {
    return findOversizedRecord(member).map(LoadRules::toMatch).orElseGet(Evaluation::noMatch);
  }

  /** Returns the oversized record that keeps a member from starting or from syncing. */
  static Optional<OversizedRecord> findOversizedRecord(MemberSample member) {
    return member
        .crash()
        .flatMap(exit -> OversizedRecord.findInTerminationMessage(exit.message()))
        .or(() -> member.log().oversized().filter(_ -> !member.health().isSynced()));
  }

  private static Evaluation toMatch(OversizedRecord oversized) {
    String evidence = "its size is %d bytes".formatted(oversized.bytes());
    return new Match(Severity.CRITICAL, evidence)
        .withAdvice(
            RECORD_TOO_LARGE_SYMPTOM,
            ("Set jute.maxbuffer to %d in spec.config; the operator then restarts the members."
                    + " Do not delete any PVC")
                .formatted(oversized.requiredLimit()));
  }

  private static OptionalDouble percentOfMaxBuffer(RecentSamples samples, MemberSample member) {
    var buffer = RecordLimit.ofServer(samples.latest().context().config()).request();
    return Stream.of(
            recentMaximum(samples, member, DiagnosticMetric.LARGEST_RESPONSE),
            recentMaximum(samples, member, DiagnosticMetric.LARGEST_PROPOSAL),
            member.log().rejected().stream().mapToDouble(request -> (double) request.bytes()).max())
        .flatMapToDouble(OptionalDouble::stream)
        .map(bytes -> 100 * bytes / Math.max(1, buffer))
        .max();
  }

  /**
   * ZooKeeper reports the maximum since it started, so the value counts only if it increased
   * recently.
   */
  private static OptionalDouble recentMaximum(
      RecentSamples samples, MemberSample member, DiagnosticMetric diagnosticMetric) {
    var increase = samples.increase(member, diagnosticMetric, RECENT_WINDOW);
    return increase.isPresent() && increase.getAsDouble() > 0
        ? member.metric(diagnosticMetric)
        : increase;
  }

  private static OptionalDouble throttledRequests(RecentSamples samples, MemberSample member) {
    return samples.totalIncrease(
        member,
        MINUTE,
        DiagnosticMetric.THROTTLED_OPERATIONS,
        DiagnosticMetric.THROTTLE_WAITS,
        DiagnosticMetric.LARGE_REQUESTS_REJECTED);
  }

  /** Only the leader counts pending syncs. */
  private static OptionalDouble pendingSyncs(RecentSamples samples, MemberSample member) {
    boolean follows =
        samples.latest().quorum().knownLeader().filter(id -> !id.equals(member.id())).isPresent();
    return follows ? OptionalDouble.of(0) : member.metric(DiagnosticMetric.PENDING_SYNCS);
  }
}
