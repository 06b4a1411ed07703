package dev.quorate.ensemble.diagnosis.rule;

import static dev.quorate.ensemble.diagnosis.rule.DiagnosticRule.rule;

import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.state.PodFacts;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The diagnostic rules for the server process: CPU limit, heap, JVM pauses, file descriptors and
 * the sync guard.
 */
public final class ProcessRules {
  private static final Duration WINDOW = Duration.ofMinutes(5);

  /** How much longer than requested a sleep of the JVM pause monitor normally takes. */
  private static final double NORMAL_OVERSLEEP_MILLIS = 2;

  /** The JVM needs the rest of the memory for metaspace, code, threads and buffers. */
  private static final double MAX_HEAP_SHARE = 0.8;

  public static final List<DiagnosticRule> ALL =
      List.of(
          rule("D15", "ProcessorLimit", ProblemArea.PROCESS, Severity.WARNING)
              .withAdvice(
                  "is close to its CPU limit",
                  "At the limit, CPU throttling delays requests and heartbeats",
                  "Increase or remove spec.pod.resources.limits.cpu, or find the clients that"
                      + " cause the load",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(20).withWindow(WINDOW),
                  ThresholdMeasure.perMember(
                          "CPU usage relative to the limit", "%", ProcessRules::cpuPercentOfLimit)
                      .asPercentage()
                      .above(80))
              .causing(
                  "LongPauses",
                  "LaggingMember",
                  "RequestQueue",
                  "SlowWrites",
                  "ProbeSlow",
                  "SlowReads",
                  "SlowElection",
                  "SlowSnapshots",
                  "SlowSync",
                  "PendingSyncs"),
          rule("D16", "HeapPressure", ProblemArea.PROCESS, Severity.WARNING)
              .withAdvice(
                  "has little free JVM heap left",
                  "Garbage collection (GC) pauses get longer, until the JVM runs out of memory",
                  "Increase the memory limit in spec.pod.resources, and spec.jvm.heap if you have"
                      + " set it. Alternatively, store less data and set fewer watches",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(20),
                  ThresholdMeasure.perMember(
                          "old generation heap usage", "%", ProcessRules::oldHeapPercent)
                      .asPercentage()
                      .above(75)
                      .criticalAbove(90))
              .causing(
                  "ProcessorLimit",
                  "LongPauses",
                  "KilledForMemory",
                  "SlowReads",
                  "SlowWrites",
                  "ProbeSlow",
                  "RequestQueue"),
          rule("D58", "HeapFilling", ProblemArea.PROCESS, Severity.WARNING)
              .withAdvice(
                  "will soon have too little JVM heap for its znodes, watches and recent transactions",
                  "All members hold the same znodes, so they run out of memory at about the same"
                      + " time, and the ensemble stops",
                  "Set the recommended memory request and limit in spec.pod.resources. If you have"
                      + " set spec.jvm.heap, remove or increase it",
                  SuggestedCommands.SIZING)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.perMember(
                          "heap that the data will need in 30 minutes",
                          "%",
                          HeapForecast::percentOfHeap)
                      .above(65)
                      .criticalAbove(90)
                      .withDetail(HeapForecast::recommendMemory))
              .causing("HeapPressure", "LongPauses", "KilledForMemory"),
          rule("D60", "MemoryLimit", ProblemArea.PROCESS, Severity.WARNING)
              .withAdvice(
                  "has a memory limit that is too low for its JVM heap",
                  "The kernel kills the member (OOMKilled) when the JVM uses its heap",
                  "Raise the pod's memory limit. If a Vertical Pod Autoscaler (VPA) has lowered it,"
                      + " set controlledValues: RequestsOnly in the VPA",
                  SuggestedCommands.POD)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.endingWithPod(),
                  new RuleCheck.PerMember((_, member) -> checkMemoryLimit(member)))
              .causing("KilledForMemory"),
          rule("D17", "LongPauses", ProblemArea.PROCESS, Severity.WARNING)
              .withAdvice(
                  "had long pauses, caused by garbage collection (GC) or by its node",
                  "A paused member responds to no requests. If it is the leader, the other"
                      + " members elect a new leader, and sessions may expire",
                  "Check the JVM heap usage and the CPU limit, and check whether the node is"
                      + " swapping",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.withWindow(WINDOW),
                  ThresholdMeasure.perMember(
                          "total pause time in 5 minutes", "ms", ProcessRules::pauseMillis)
                      .above(1000)
                      .criticalAbove(5000))
              .causing(
                  "LaggingMember",
                  "LeaderFlapping",
                  "MemberMissing",
                  "UnrecoverableError",
                  "SessionsExpiring",
                  "RequestQueue",
                  "SlowWrites",
                  "ProbeSlow",
                  "SlowReads",
                  "SlowElection",
                  "PendingSyncs",
                  "EphemeralSurge"),
          rule("D33", "FileDescriptors", ProblemArea.PROCESS, Severity.WARNING)
              .withAdvice(
                  "has few free file descriptors left",
                  "Without free file descriptors, the member cannot accept connections or write"
                      + " its transaction log",
                  "Find the clients that open many connections, or increase the open files limit"
                      + " (nofile) on the node",
                  SuggestedCommands.TOP)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.perMember(
                          "file descriptors used", "%", ProcessRules::openFilesPercent)
                      .asPercentage()
                      .above(70)
                      .criticalAbove(85))
              .causing("ConnectionLimit"),
          rule("D63", "SyncGuardInactive", ProblemArea.PROCESS, Severity.WARNING)
              .withAdvice(
                  "runs without the sync guard, which does not work with its image",
                  "The member sends snapshots instead of its log files, which slows down restarts."
                      + " A disaster recovery from it does not close client sessions",
                  "Use a supported ZooKeeper release with Apache's zkServer.sh, or upgrade Quorate",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.of(2).clearingImmediately(),
                  new RuleCheck.PerMember((_, member) -> checkSyncGuard(member))));

  private ProcessRules() {}

  /** The guard of a pod from an earlier operator has no metric, although it is active. */
  private static Evaluation checkSyncGuard(MemberSample member) {
    var pod = member.observed().pod();
    if (pod.filter(facts -> !facts.has(PodFacts.Flag.REPORTS_SYNC_GUARD)).isPresent()) {
      return Evaluation.noMatch();
    }
    boolean reportsGauges = member.metric(DiagnosticMetric.ZNODES).isPresent();
    if (pod.isEmpty() || !reportsGauges) {
      return Evaluation.unknown();
    }
    return Evaluation.matchIf(
        member.metric(DiagnosticMetric.SYNC_GUARD_ACTIVE).orElse(0) == 0,
        Severity.WARNING,
        "mntr does not show zk_sync_guard_active 1");
  }

  private static OptionalDouble oldHeapPercent(RecentSamples samples, MemberSample member) {
    return percentUsed(member, DiagnosticMetric.OLD_HEAP_USED, DiagnosticMetric.OLD_HEAP_LARGEST);
  }

  private static OptionalDouble openFilesPercent(RecentSamples samples, MemberSample member) {
    return percentUsed(member, DiagnosticMetric.OPEN_FILES, DiagnosticMetric.MOST_FILES);
  }

  /** Uses the pod's own limit, which an autoscaler or an in-place resize may have changed. */
  private static Evaluation checkMemoryLimit(MemberSample member) {
    var memory = member.observed().pod().flatMap(facts -> facts.limits().memory());
    if (memory.isEmpty()) {
      return Evaluation.noMatch();
    }
    long heap = memory.get().heapMebibytes();
    long limit = memory.get().limitMebibytes();
    var evidence =
        "the heap is %d MiB, and the pod's memory limit is %d MiB".formatted(heap, limit);
    return Evaluation.matchIf(heap > limit * MAX_HEAP_SHARE, Severity.WARNING, evidence);
  }

  /** Returns 0 if the container has no CPU limit. */
  private static OptionalDouble cpuPercentOfLimit(RecentSamples samples, MemberSample member) {
    var pod = member.observed().pod();
    var limit = pod.isPresent() ? pod.get().limits().cpuLimit() : OptionalDouble.empty();
    if (limit.isEmpty()) {
      return OptionalDouble.of(0);
    }
    var used = samples.rate(member, DiagnosticMetric.PROCESSOR_TIME, WINDOW);
    return used.isPresent()
        ? OptionalDouble.of(100 * used.getAsDouble() / limit.getAsDouble())
        : used;
  }

  /**
   * ZooKeeper's JVM pause monitor sums up how much each of its sleeps overran. Almost every sleep
   * overruns a little, so the normal amount is subtracted.
   */
  private static OptionalDouble pauseMillis(RecentSamples samples, MemberSample member) {
    var overslept = samples.increase(member, DiagnosticMetric.PAUSE_TIME, WINDOW);
    double sleeps = samples.increase(member, DiagnosticMetric.PAUSE_COUNT, WINDOW).orElse(0);
    return overslept.isPresent()
        ? OptionalDouble.of(Math.max(0, overslept.getAsDouble() - NORMAL_OVERSLEEP_MILLIS * sleeps))
        : overslept;
  }

  private static OptionalDouble percentUsed(
      MemberSample member, DiagnosticMetric used, DiagnosticMetric maximum) {
    var part = member.metric(used);
    var whole = member.metric(maximum);
    return part.isPresent() && whole.isPresent() && whole.getAsDouble() > 0
        ? OptionalDouble.of(100 * part.getAsDouble() / whole.getAsDouble())
        : OptionalDouble.empty();
  }
}
