package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.rule.Evaluation.Match;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.LogSignature;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.ServerMode;
import java.time.Duration;

/**
 * Detects gray failures for the diagnostic rules: voters whose process responds to the operator but
 * acknowledges no writes, because they cannot reach the leader or their disk hangs.
 */
final class GrayFailures {
  /** A member that has served before reconnects to a running leader well within this time. */
  private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** A new pod may also have to wait until DNS caches have its address. */
  private static final Duration FIRST_CONNECT_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration WINDOW = Duration.ofMinutes(1);

  /** A few writes can be applied and flushed on different sides of a sample. */
  private static final int MIN_UNFLUSHED_WRITES = 10;

  private GrayFailures() {}

  /**
   * Matches a voter that runs but has no connection to the leader that the other members follow.
   */
  static Evaluation checkLeaderConnection(RecentSamples samples, MemberSample member) {
    var leader = samples.latest().leader();
    if (leader.isEmpty()
        || !isDetached(samples.latest(), member)
        || hangsInShutdown(member)
        || hasReadOnlyVolume(member)) {
      return Evaluation.noMatch();
    }
    String evidence =
        "the server is running but is not connected to the leader " + leader.get().pod();
    return new Match(Severity.WARNING, evidence)
        .withAdvice(
            "cannot reach the leader, or a majority of the voters",
            "Check that the network and all NetworkPolicies allow ports 2888 and 3888"
                + " between this pod and every other voter, in both directions. If they do,"
                + " check whether the member's disk hangs");
  }

  /**
   * A follower with a hung disk applies writes without flushing them, until the leader drops it
   * after {@code syncLimit}. It then waits for the flush forever, and never starts an election. A
   * leader with a hung disk keeps serving.
   */
  static Evaluation checkHungDisk(RecentSamples samples, MemberSample member) {
    if (isDetached(samples.latest(), member) && hasReadOnlyVolume(member)) {
      String evidence = "the server keeps running, but cannot record the epoch of the leader";
      return new Match(Severity.WARNING, evidence)
          .withAdvice(
              "cannot rejoin the ensemble, because its volume is read-only",
              "Repair the volume, or replace the member");
    }
    if (isDetached(samples.latest(), member) && hangsInShutdown(member)) {
      return Evaluation.match(
          Severity.WARNING,
          "the server lost the leader and is still waiting for its transaction log to close");
    }
    return Evaluation.matchIf(
        samples.latest().voters().contains(member.id())
            && samples.increase(member, DiagnosticMetric.APPLIED_WRITES, WINDOW).orElse(0)
                >= MIN_UNFLUSHED_WRITES
            && samples.increase(member, DiagnosticMetric.LOG_FLUSHES, WINDOW).orElse(1) == 0,
        Severity.WARNING,
        "the server applies writes but does not flush its transaction log");
  }

  private static boolean hasReadOnlyVolume(MemberSample member) {
    return member.log().matchesOf(LogSignature.VOLUME_READ_ONLY).isPresent();
  }

  private static boolean hangsInShutdown(MemberSample member) {
    return member.log().matchesOf(LogSignature.LEAVING_LEADER).isPresent();
  }

  private static boolean isDetached(EnsembleSample now, MemberSample member) {
    return now.voters().contains(member.id())
        && member.observed().isElecting()
        && member.observed().pod().filter(pod -> isOverdue(pod, now)).isPresent()
        && leaderHasNoOtherFollowers(now);
  }

  private static boolean isOverdue(PodFacts pod, EnsembleSample now) {
    var deadline =
        pod.process().wasReadySinceStart()
            ? pod.serverUnreadySince().map(since -> since.plus(RECONNECT_TIMEOUT))
            : pod.process().runningSince().map(since -> since.plus(FIRST_CONNECT_TIMEOUT));
    return !pod.terminating() && deadline.filter(now.at()::isAfter).isPresent();
  }

  /**
   * Whether the leader counts no more followers than are serving. It already counts a follower
   * while it sends it a snapshot, which can take minutes.
   */
  private static boolean leaderHasNoOtherFollowers(EnsembleSample now) {
    long serving =
        now.members().values().stream()
            .flatMap(member -> member.serving().stream())
            .filter(server -> server.mode() == ServerMode.FOLLOWER)
            .count();
    return now.leader()
        .flatMap(MemberSample::serving)
        .flatMap(leader -> leader.sync().ifKnown())
        .filter(sync -> sync.syncedFollowers().orElse(Long.MAX_VALUE) <= serving)
        .isPresent();
  }
}
