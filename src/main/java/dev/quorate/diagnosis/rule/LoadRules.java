package dev.quorate.diagnosis.rule;

import static dev.quorate.diagnosis.rule.ProblemRule.rule;

import dev.quorate.diagnosis.rule.Evaluation.Found;
import dev.quorate.diagnosis.rule.Evaluation.Words;
import dev.quorate.diagnosis.rule.Question.OfMembers;
import dev.quorate.diagnosis.sample.Figure;
import dev.quorate.diagnosis.sample.MemberSample;
import dev.quorate.diagnosis.sample.RecentSamples;
import dev.quorate.health.OversizedRecord;
import dev.quorate.model.RecordLimit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** How much is asked of the servers, and how long that takes them. */
public final class LoadRules {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration RECENT = Duration.ofMinutes(5);

  /** For a 99th percentile. */
  private static final double ENOUGH_REQUESTS = 100;

  private static final String CANNOT_READ =
      "cannot read a transaction or a znode that is larger than jute.maxbuffer allows";

  public static final List<ProblemRule> ALL =
      List.of(
          rule("D10", "RequestQueue", Area.CLIENTS, Level.WARNING)
              .says(
                  "cannot keep up with the requests of its clients",
                  "Clients wait. When the queue is full, the server stops reading from their"
                      + " connections",
                  "Find the busiest clients, and check the member's disk and CPU. Observers"
                      + " can take reads off the voters",
                  Commands.TOP)
              .when(
                  Patience.looks(20),
                  Measure.of(
                          "requests in the queue",
                          "",
                          (_, m) -> m.figure(Figure.OUTSTANDING_REQUESTS))
                      .above(10)
                      .criticalAbove(100),
                  "SlowReads",
                  "SlowWrites",
                  "ProbeSlow",
                  "SessionsExpiring",
                  "ThrottlingActive"),
          rule("D12", "SlowWrites", Area.CLIENTS, Level.WARNING)
              .says(
                  "answers writes slowly",
                  "Clients that write have to wait, and those with short timeouts may lose"
                      + " their sessions",
                  "Check the disks first, then the network between members and the CPU limit",
                  Commands.TOP)
              .when(
                  Patience.looks(20),
                  Measure.of(
                          "99th percentile of write latency",
                          "ms",
                          (samples, m) -> p99(samples, m, Figure.UPDATE_P99, Figure.UPDATE_COUNT))
                      .above(100)
                      .criticalAbove(1000),
                  "ProbeSlow"),
          rule("D13", "SlowReads", Area.CLIENTS, Level.WARNING)
              .says(
                  "answers reads slowly",
                  "Clients that read from this member have to wait",
                  "Look for large znodes, znodes with very many children, and pauses of the JVM",
                  Commands.TOP)
              .when(
                  Patience.looks(20),
                  Measure.of(
                          "99th percentile of read latency",
                          "ms",
                          (samples, m) -> p99(samples, m, Figure.READ_P99, Figure.READ_COUNT))
                      .above(50)),
          rule("D21", "TooManyNodes", Area.CLIENTS, Level.WARNING)
              .says(
                  "holds very many znodes",
                  "Memory, snapshots and restarts grow with each of them",
                  "Find the subtree that grows. ZooKeeper itself removes container and TTL"
                      + " nodes that nobody needs any more",
                  Commands.TREE)
              .when(
                  Patience.looks(4),
                  Measure.of("znodes", "", (_, m) -> m.figure(Figure.ZNODES))
                      .above(1_000_000)
                      .criticalAbove(5_000_000),
                  "HeapPressure",
                  "SlowSnapshots"),
          rule("D25", "TooManyWatches", Area.CLIENTS, Level.WARNING)
              .says(
                  "has very many watches",
                  "Watches need memory, and one change may have to be sent to all watchers at"
                      + " once",
                  "Find the clients that set more and more watches",
                  Commands.TOP)
              .when(
                  Patience.looks(4),
                  Measure.of("watches", "", (_, m) -> m.figure(Figure.WATCHES))
                      .above(100_000)
                      .criticalAbove(1_000_000),
                  "HeapPressure"),
          rule("D32", "OversizeData", Area.CLIENTS, Level.WARNING)
              .says(
                  "handles packets close to the size limit (jute.maxbuffer), or above it",
                  "A client that asks for more than the limit is disconnected, again at each"
                      + " attempt; followers may fail on such a write",
                  "Find the znode that is too large or has too many children. Raise"
                      + " jute.maxbuffer only for servers and clients together",
                  Commands.TREE)
              .when(
                  Patience.AT_ONCE.lookingBack(RECENT),
                  Measure.of(
                          "largest new packet, in percent of jute.maxbuffer",
                          "%",
                          LoadRules::shareOfBuffer)
                      .above(70)
                      .criticalAbove(100),
                  "SlowReads",
                  "SlowWrites"),
          rule("D57", "RecordTooLarge", Area.POD, Level.CRITICAL)
              .says(
                  CANNOT_READ,
                  "The member cannot start or sync. If a majority is affected, the ensemble has no"
                      + " leader",
                  "Raise jute.maxbuffer in spec.config to at least the size of the record, and keep"
                      + " the volumes",
                  Commands.LOG)
              .when(
                  Patience.AT_ONCE.overAtOnce(),
                  new OfMembers((_, member) -> recordTooLarge(member)),
                  "ContainerRestarted",
                  "MemberMissing",
                  "OneFailureFromOutage",
                  "NoQuorum",
                  "LeaderFlapping",
                  "SlowElection",
                  "SyncLoops",
                  "OversizeData"),
          rule("D39", "QuotaNearlyUsed", Area.CLIENTS, Level.WARNING)
              .says(
                  "has quotas that are nearly used up, all those below one top-level node together",
                  "Above a quota ZooKeeper logs warnings, and with enforceQuota it refuses writes",
                  "Look which quota it is: ZooKeeper tells only their sum, and that of deleted ones"
                      + " until the leader restarts. Delete what nobody needs below that path, or"
                      + " raise the limit with setquota",
                  Commands.QUOTAS)
              .when(
                  Patience.looks(4),
                  Measure.ofLeader(
                          "share of these quotas used", "%", (_, m) -> m.figure(Figure.QUOTA_USED))
                      .above(80)
                      .criticalAbove(90)),
          rule("D49", "ThrottlingActive", Area.CLIENTS, Level.WARNING)
              .says(
                  "delays its clients, or refuses requests that are too large",
                  "Some clients wait longer than usual, or get errors",
                  "Find the clients that cause the load. Observers can take reads off the"
                      + " voters",
                  Commands.TOP)
              .when(
                  Patience.AT_ONCE,
                  Measure.of("requests delayed or refused in a minute", "", LoadRules::throttled)
                      .above(0)),
          rule("D50", "PendingSyncs", Area.CLIENTS, Level.WARNING)
              .says(
                  "is slow to answer sync requests",
                  "Clients that call sync wait, and so does everyone who needs to read the"
                      + " latest write",
                  "Check the leader's disk and CPU, and whether clients call sync more often"
                      + " than they need",
                  Commands.TOP)
              .when(
                  Patience.looks(20),
                  Measure.of("writes that sync requests wait for", "", LoadRules::pendingSyncs)
                      .above(10)));

  private LoadRules() {}

  /** Of few requests this is the slowest one, and without any it is one of before. */
  private static OptionalDouble p99(
      RecentSamples samples, MemberSample member, Figure slowest, Figure count) {
    boolean few =
        samples.growth(member, count, MINUTE).orElse(ENOUGH_REQUESTS) == 0
            || samples.growth(member, count, RECENT).orElse(ENOUGH_REQUESTS) < ENOUGH_REQUESTS;
    return few ? OptionalDouble.of(0) : member.figure(slowest);
  }

  private static Evaluation recordTooLarge(MemberSample member) {
    return oversizedRecord(member).map(LoadRules::tooLarge).orElseGet(Evaluation::fine);
  }

  /** The record that keeps a member from starting or from syncing. */
  static Optional<OversizedRecord> oversizedRecord(MemberSample member) {
    return member
        .crash()
        .flatMap(exit -> OversizedRecord.inExit(exit.message()))
        .or(() -> member.log().oversized().filter(_ -> !member.health().isSynced()));
  }

  private static Evaluation tooLarge(OversizedRecord found) {
    String evidence = "the record has %d bytes".formatted(found.bytes());
    var words =
        new Words(
            CANNOT_READ,
            "Keep the volumes, and set jute.maxbuffer to %d in spec.config; the operator then restarts the members"
                .formatted(found.neededLimit()));
    return new Found(Level.CRITICAL, evidence, evidence, Optional.of(words));
  }

  private static OptionalDouble shareOfBuffer(RecentSamples samples, MemberSample member) {
    var buffer = RecordLimit.ofServer(samples.now().setup().config()).request();
    return Stream.of(Figure.LARGEST_RESPONSE, Figure.LARGEST_PROPOSAL)
        .map(figure -> newLargest(samples, member, figure))
        .flatMapToDouble(OptionalDouble::stream)
        .map(bytes -> 100 * bytes / Math.max(1, buffer))
        .max();
  }

  /** ZooKeeper tells the largest since its start: what has not grown lately is of long ago. */
  private static OptionalDouble newLargest(
      RecentSamples samples, MemberSample member, Figure figure) {
    var growth = samples.growth(member, figure, RECENT);
    return growth.isPresent() && growth.getAsDouble() > 0 ? member.figure(figure) : growth;
  }

  private static OptionalDouble throttled(RecentSamples samples, MemberSample member) {
    return samples.growthOfAll(
        member,
        MINUTE,
        Figure.THROTTLED_OPERATIONS,
        Figure.THROTTLE_WAITS,
        Figure.LARGE_REQUESTS_REJECTED);
  }

  /** Only the leader counts them. */
  private static OptionalDouble pendingSyncs(RecentSamples samples, MemberSample member) {
    boolean follows =
        samples.now().quorum().leading().filter(id -> !id.equals(member.id())).isPresent();
    return follows ? OptionalDouble.of(0) : member.figure(Figure.PENDING_SYNCS);
  }
}
