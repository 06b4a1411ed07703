package dev.quorate.ensemble.diagnosis.rule;

import static dev.quorate.ensemble.diagnosis.rule.DiagnosticRule.rule;

import dev.quorate.ensemble.diagnosis.rule.RuleCheck.PerMember;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.state.DataTimes;
import dev.quorate.ensemble.state.health.CrashCause;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The diagnostic rules for storage: slow or hung disks, full volumes, too much data, and slow
 * snapshots and syncs.
 */
public final class DiskRules {
  private static final Duration WINDOW = Duration.ofMinutes(5);

  /** Longer than {@link #WINDOW}, because snapshots are rare. */
  private static final Duration SNAPSHOT_WINDOW = Duration.ofMinutes(10);

  /** Keeps a single slow write on an almost idle disk from counting as a slow disk. */
  private static final int MIN_FSYNCS = 10;

  private static final double MEBIBYTE = 1 << 20;
  private static final double PERCENT = 100;

  public static final List<DiagnosticRule> ALL =
      List.of(
          rule("D11", "SlowLogDisk", ProblemArea.DISK, Severity.WARNING)
              .withAdvice(
                  "has a slow disk for its transaction log",
                  "If this member is the leader, its disk can delay every write. A voter that is"
                      + " too slow drops out of the quorum",
                  "Check what else uses the disk, or move to faster storage. A dedicated"
                      + " transaction log volume (spec.storage.log) helps most, but you can set it only"
                      + " when you create an ensemble",
                  SuggestedCommands.VOLUMES)
              .firesWhen(
                  ConsecutiveSamples.of(4).withWindow(WINDOW),
                  ThresholdMeasure.perMember(
                          "average fsync time of the transaction log",
                          "ms",
                          DiskRules::averageFsyncTime)
                      .above(20)
                      .criticalAbove(100))
              .causing(
                  "SlowWrites",
                  "ProbeSlow",
                  "RequestQueue",
                  "LeaderFlapping",
                  "SessionsExpiring",
                  "PendingSyncs",
                  "SlowSnapshots",
                  "ThrottlingActive"),
          rule("D19", "DiskFilling", ProblemArea.DISK, Severity.WARNING)
              .withAdvice(
                  "has a volume that is nearly full",
                  "ZooKeeper exits when it cannot write its transaction log. The volumes of all"
                      + " members usually fill up at about the same time",
                  "Increase size or maxSize of the volume in spec.storage. The operator then"
                      + " expands the PVCs while the members keep running",
                  SuggestedCommands.VOLUMES)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  ThresholdMeasure.perMember(
                          "space used on the fullest volume",
                          "%",
                          (_, member) -> volumeUsagePercent(member))
                      .asPercentage()
                      .above(75)
                      .criticalAbove(90)),
          rule("D52", "DiskFull", ProblemArea.DISK, Severity.CRITICAL)
              .withAdvice(
                  "exited because a volume is full",
                  "The member stays down until the volume has free space. The other members"
                      + " probably run out of space soon, and the ensemble then loses its quorum",
                  "Increase size or maxSize of the volume in spec.storage. The operator then"
                      + " expands the PVCs while the members keep running",
                  SuggestedCommands.VOLUMES)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  new PerMember(
                      (_, member) -> PodProblemRules.checkCrashCause(member, CrashCause.NO_SPACE)))
              .causing("ContainerRestarted", "MemberMissing", "OneFailureFromOutage", "NoQuorum"),
          rule("D56", "DiskHangs", ProblemArea.DISK, Severity.WARNING)
              .withAdvice(
                  "cannot write its transaction log, because its disk does not respond",
                  "The member acknowledges no writes, so the ensemble tolerates one failure fewer",
                  "Check the member's volume and node. If the disk does not recover and all other"
                      + " voters are synced, delete the pod but keep its PVC",
                  SuggestedCommands.VOLUMES)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE, new PerMember(GrayFailures::checkHungDisk))
              .causing("PeerUnreachable", "MemberMissing", "OneFailureFromOutage"),
          rule("D22", "DataTooLarge", ProblemArea.DISK, Severity.WARNING)
              .withAdvice(
                  "holds more data than ZooKeeper is designed for",
                  "Snapshots, restarts and syncs get slower as the data grows, and every member"
                      + " must keep all data in its JVM heap",
                  "Find the application that writes large znodes, and store that data outside of"
                      + " ZooKeeper",
                  SuggestedCommands.MOST_BYTES)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.perMember(
                          "total data size", "MiB", DiskRules::dataSizeInMebibytes)
                      .above(512)
                      .criticalAbove(1024))
              .causing("HeapPressure", "SlowSnapshots", "SlowSync", "SyncLoops"),
          rule("D23", "SlowSync", ProblemArea.DISK, Severity.WARNING)
              .withAdvice(
                  "needs most of the time that initLimit allows to sync with the leader",
                  "If the data grows, syncs and leader elections time out repeatedly, and a new or"
                      + " restarted member cannot join the ensemble",
                  "Increase spec.config.initLimit while all members are synced",
                  SuggestedCommands.STATUS)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  ThresholdMeasure.perMember(
                          "sync time relative to initLimit",
                          "%",
                          DiskRules::syncTimePercentOfInitLimit)
                      .above(50)
                      .criticalAbove(80)
                      .withDetail(DiskRules::recommendInitLimit))
              .causing("SyncLoops", "MemberMissing"),
          rule("D24", "SlowSnapshots", ProblemArea.DISK, Severity.WARNING)
              .withAdvice(
                  "takes a long time to write a snapshot",
                  "Restarts take longer. If the transaction log is on the same disk, writes are"
                      + " slower during a snapshot",
                  "Check the throughput of the data volume and the size of the data",
                  SuggestedCommands.VOLUMES)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.withWindow(SNAPSHOT_WINDOW),
                  ThresholdMeasure.perMember(
                          "average snapshot time", "ms", DiskRules::averageSnapshotTime)
                      .above(10_000)));

  private DiskRules() {}

  private static OptionalDouble averageSnapshotTime(RecentSamples samples, MemberSample member) {
    return samples.average(
        member,
        DiagnosticMetric.SNAPSHOT_TIME,
        DiagnosticMetric.SNAPSHOT_COUNT,
        SNAPSHOT_WINDOW,
        1);
  }

  private static OptionalDouble averageFsyncTime(RecentSamples samples, MemberSample member) {
    return samples.average(
        member, DiagnosticMetric.FSYNC_TIME, DiagnosticMetric.FSYNC_COUNT, WINDOW, MIN_FSYNCS);
  }

  /** The rule does not apply to ephemeral storage, which has no PVC to expand. */
  private static OptionalDouble volumeUsagePercent(MemberSample member) {
    return member.observed().pvc().isEmpty() ? OptionalDouble.of(0) : member.volumeUsagePercent();
  }

  private static OptionalDouble averageSinceStart(
      MemberSample member, DiagnosticMetric sum, DiagnosticMetric count) {
    var total = member.metric(sum);
    var events = member.metric(count);
    if (total.isEmpty() || events.isEmpty()) {
      return OptionalDouble.empty();
    }
    return OptionalDouble.of(total.getAsDouble() / Math.max(1, events.getAsDouble()));
  }

  private static OptionalDouble dataSizeInMebibytes(RecentSamples samples, MemberSample member) {
    var bytes = member.metric(DiagnosticMetric.DATA_BYTES);
    return bytes.isEmpty() ? bytes : OptionalDouble.of(bytes.getAsDouble() / MEBIBYTE);
  }

  private static OptionalDouble syncTimePercentOfInitLimit(
      RecentSamples samples, MemberSample member) {
    var time = averageSinceStart(member, DiagnosticMetric.SYNC_TIME, DiagnosticMetric.SYNC_COUNT);
    var ticks = member.setting("initLimit");
    var tick = member.setting("tickTime");
    if (time.isEmpty() || ticks.isEmpty() || tick.isEmpty()) {
      return OptionalDouble.empty();
    }
    double limit = ticks.getAsDouble() * tick.getAsDouble();
    // The past syncs may have copied only a few transactions, or much less data.
    double fullSync =
        dataTimes(member).map(times -> times.fullSync().toMillis()).orElse(0L).doubleValue();
    return limit > 0
        ? OptionalDouble.of(PERCENT * Math.max(time.getAsDouble(), fullSync) / limit)
        : OptionalDouble.empty();
  }

  private static Optional<DataTimes> dataTimes(MemberSample member) {
    return DataTimes.of(member.serving().stream().toList());
  }

  private static Optional<String> recommendInitLimit(MemberSample member) {
    long tickMillis = (long) member.setting("tickTime").orElseThrow();
    long doubled = 2 * (long) member.setting("initLimit").orElseThrow();
    return dataTimes(member)
        .map(times -> Math.max(doubled, times.recommendedInitLimit(tickMillis)))
        .map(ticks -> "recommended initLimit: " + ticks);
  }
}
