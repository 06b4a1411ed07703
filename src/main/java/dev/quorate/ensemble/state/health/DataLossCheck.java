package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.PodFacts.VolumeContent;
import java.util.Optional;

/**
 * Detects a voter whose latest start found empty volumes after the ensemble had formed (had its
 * first quorum). Such a voter cannot vote until it has synced from a leader. A member that has
 * since been ready or has exited for a different reason may have data again, so it is assumed to
 * vote: an unknown fact is never treated as false (invariant I2).
 */
public final class DataLossCheck {
  private DataLossCheck() {}

  /**
   * The result explains an outage, but permits no deletion, because a running server may have just
   * synced. See {@link EphemeralData#isEmpty} for that.
   */
  static boolean hasLostData(ObservedMember member) {
    return member
        .pod()
        .filter(pod -> !pod.terminating() && !pod.ready() && !pod.process().wasReadySinceStart())
        .filter(pod ->
            pod.latestExit()
                .map(exit -> isEmptyDiskExit(exit) || isEmptyOnlyVoterExit(exit))
                .orElseGet(() -> joinedWithEmptyVolumes(pod)))
        .isPresent();
  }

  /** After this exit, the member restarts and joins without data. */
  public static boolean isEmptyDiskExit(Exit exit) {
    return exit.code() == MemberExitCode.DISK_WIPED.code()
        || exit.code() == MemberExitCode.CONFIRMED_EMPTY.code();
  }

  /**
   * Whether the member has no data, and starts no server that could receive any until the operator
   * changes the membership ConfigMap.
   */
  public static boolean confirmsEmptyVolumes(Exit exit) {
    return exit.code() == MemberExitCode.CONFIRMED_EMPTY.code() || isEmptyOnlyVoterExit(exit);
  }

  /**
   * The only voter cannot join anybody, so it keeps exiting. The start script uses the same code
   * for a damaged volume, whose data a recovery can still use.
   */
  private static boolean isEmptyOnlyVoterExit(Exit exit) {
    return exit.code() == MemberExitCode.NOBODY_TO_JOIN.code()
        && exit.message().contains(MemberExitCode.EMPTY_VOLUME_MARKER);
  }

  private static boolean joinedWithEmptyVolumes(PodFacts pod) {
    return pod.process().restarts() == 0
        && pod.bootstrap()
            .equals(new PodFacts.Bootstrap(Optional.of(VolumeContent.EMPTY), Optional.of(false)));
  }
}
