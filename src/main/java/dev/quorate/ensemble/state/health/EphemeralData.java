package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.Ensemble;
import dev.quorate.model.ServerLine;
import java.util.List;

/**
 * Determines which members with ephemeral storage still have data. A member counts as empty only if
 * its pod proves that (invariant I2).
 */
public final class EphemeralData {
  private EphemeralData() {}

  /**
   * Whether no server has data any more, so that the ensemble may form again with an empty
   * database. That is never the case if the user has set {@code spec.restoreFrom}.
   */
  public static boolean isLost(Ensemble ensemble, ObservedState state) {
    var members = state.members().values();
    var servers =
        state
            .membership()
            .ifKnown()
            .flatMap(m -> m.map(RecordedMembership::servers))
            .orElse(List.of());
    return ensemble.hasEphemeralStorage()
        && ensemble.requests().restore().isEmpty()
        && members.stream().anyMatch(DataLossCheck::hasLostData)
        && members.stream().allMatch(m -> m.pvc().isEmpty() && (m.pod().isEmpty() || isEmpty(m)))
        && !servers.isEmpty()
        && servers.stream().allMatch(ensemble.names()::isManaged)
        && servers.stream().map(ServerLine::id).map(state::member).allMatch(EphemeralData::isEmpty);
  }

  /** Whether the member has a pod, and has never served in it. */
  public static boolean isEmpty(ObservedMember member) {
    return member.serving().isEmpty()
        && member
            .pod()
            .filter(
                pod -> !pod.terminating() && !pod.ready() && !pod.process().wasReadySinceStart())
            .filter(pod -> DataLossCheck.hasLostData(member) || isFirstRun(pod))
            .isPresent();
  }

  /** Whether the member has a pod that is not known to be empty. */
  public static boolean mayHaveData(ObservedMember member) {
    return member.pod().isPresent() && !isEmpty(member);
  }

  private static boolean isFirstRun(PodFacts pod) {
    return pod.process().restarts() == 0 && pod.latestExit().isEmpty();
  }
}
