package dev.quorate.ensemble.planner.repair;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.health.CrashCause;
import dev.quorate.ensemble.state.health.MemberExitCode;
import dev.quorate.model.quorum.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects that a member will never sync again with its current data. Only failures that the data
 * explains count, because new data does not fix a full disk, a wrong image or a network partition.
 */
public final class DataDamageCheck {
  /** Enough restarts to rule out a single power failure during a write. */
  public static final int MIN_CRASHES = 3;

  private DataDamageCheck() {}

  /**
   * Describes what is wrong with the member's data; empty if no damage is evident.
   *
   * @param leaderSince since when a leader has been available to the member; empty if unknown
   * @param timeout how long an observer may look for a leader while there is one
   */
  static Optional<String> findDamage(
      ObservedMember member, Optional<Instant> leaderSince, Instant now, Duration timeout) {
    return member
        .pod()
        .filter(pod -> !pod.terminating())
        .flatMap(pod ->
            findCrashLoopDamage(pod)
                .or(() -> findSyncFailure(member, pod, leaderSince, now, timeout)));
  }

  /** Only the latest run is evidence: a container that runs again may be loading intact data. */
  private static Optional<String> findCrashLoopDamage(PodFacts pod) {
    return pod.process().restarts() < MIN_CRASHES
            || pod.process().wasReadySinceStart()
            || pod.container() instanceof ContainerState.Running
        ? Optional.empty()
        : pod.latestExit().flatMap(DataDamageCheck::describeDamage);
  }

  private static Optional<String> describeDamage(Exit exit) {
    if (exit.code() == MemberExitCode.FOREIGN_VOLUME.code()) {
      return Optional.of("its volume contains the data of another member, or of a different spec");
    }
    boolean mayBeCausedByData =
        exit.code() == MemberExitCode.UNEXPECTED.code()
            || exit.code() == MemberExitCode.TRANSACTION_LOG.code();
    return CrashCause.of(exit.message())
        .filter(cause -> mayBeCausedByData && cause == CrashCause.BAD_DATA)
        .flatMap(cause -> cause.findPhrase(exit.message()))
        .map("ZooKeeper cannot load the data on its volume (%s)"::formatted);
  }

  /**
   * Applies only to observers. A voter that is cut off from the leader looks the same, and the
   * others need its vote and its data if that leader fails.
   */
  private static Optional<String> findSyncFailure(
      ObservedMember member,
      PodFacts pod,
      Optional<Instant> leaderSince,
      Instant now,
      Duration timeout) {
    boolean isElecting =
        pod.container() instanceof ContainerState.Running
            && member.server() instanceof Probed.Known<ServerFacts>(ServerFacts.NotServing _);
    // An unknown time is not overdue (invariant I2).
    boolean isOverdue =
        Stream.of(pod.serverUnreadySince(), pod.process().runningSince(), leaderSince)
            .allMatch(time -> time.filter(since -> since.plus(timeout).isBefore(now)).isPresent());
    return isElecting && isOverdue && member.id().role() == Role.OBSERVER
        ? Optional.of(
            "its server is running but has not joined the existing leader for %d s"
                .formatted(timeout.toSeconds()))
        : Optional.empty();
  }
}
