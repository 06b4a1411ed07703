package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.model.spec.Ensemble;

/**
 * Determines which members with ephemeral storage still have data. The state of a pod can suggest
 * that its member is empty, and the operator then asks the member to confirm that. Only the
 * confirmation permits a step that cannot be undone (invariant I15).
 */
public final class EphemeralData {
  private EphemeralData() {}

  /** Whether no server has data any more, so that the ensemble may form again without data. */
  public static boolean isLost(Ensemble ensemble, ObservedState state) {
    return seemsLost(ensemble, state)
        && state.members().values().stream().noneMatch(EphemeralData::mayHaveData);
  }

  /**
   * Whether every server seems to be empty. That is never the case if the user has set {@code
   * spec.restoreFrom}.
   */
  public static boolean seemsLost(Ensemble ensemble, ObservedState state) {
    var members = state.members().values();
    var servers = state.recordedServers();
    return ensemble.hasEphemeralStorage()
        && ensemble.requests().restore().isEmpty()
        && members.stream().anyMatch(DataLossCheck::hasLostData)
        && members.stream().allMatch(m -> m.pvc().isEmpty() && (m.pod().isEmpty() || seemsEmpty(m)))
        && !servers.isEmpty()
        && servers.stream().allMatch(ensemble.names()::isManaged)
        && servers.stream()
            .map(ServerLine::id)
            .map(state::member)
            .allMatch(EphemeralData::seemsEmpty);
  }

  /** Whether the member has a pod, and is not known to have served in it with a quorum. */
  public static boolean seemsEmpty(ObservedMember member) {
    return member.serving().filter(server -> server.mode() != ServerMode.READ_ONLY).isEmpty()
        && member
            .pod()
            .filter(
                pod -> !pod.terminating() && !pod.ready() && !pod.process().wasReadySinceStart())
            .filter(pod -> DataLossCheck.hasLostData(member) || isFirstRun(pod))
            .isPresent();
  }

  /**
   * Whether the member has confirmed that it is empty, and has not started since. A pod without a
   * node has no volume yet.
   */
  public static boolean isEmpty(ObservedMember member) {
    if (!seemsEmpty(member) || member.server().ifKnown().isPresent()) {
      return false;
    }
    var pod = member.pod().orElseThrow();
    return pod.placement().node().isEmpty()
        || pod.currentExit().filter(DataLossCheck::confirmsEmptyVolumes).isPresent();
  }

  /** Whether the member has a pod that is not proven to be empty. */
  public static boolean mayHaveData(ObservedMember member) {
    return member.pod().isPresent() && !isEmpty(member);
  }

  /** Whether the member seems to be empty, but has not confirmed that. */
  public static boolean isUnconfirmed(ObservedMember member) {
    return seemsEmpty(member) && !isEmpty(member);
  }

  /**
   * Whether the member's pod seems to be empty, and was started for an ensemble that has since lost
   * its data. Such a voter may not start with an empty database, and such an observer may have
   * accepted an epoch that keeps it from following the new leader.
   */
  public static boolean waitsForLostEnsemble(ObservedState state, ObservedMember member) {
    if (!seemsEmpty(member)) {
      return false;
    }
    var pod = member.pod().orElseThrow();
    if (member.id().role() == Role.OBSERVER) {
      return state
          .pods()
          .anyMatch(voter ->
              voter.bootstrap().isAwaitingDecision() && voter.createdAt().isAfter(pod.createdAt()));
    }
    boolean hasStarted = pod.latestExit().isPresent() || isRunning(pod);
    return pod.bootstrap()
        .allowed()
        .map(isAllowed -> !isAllowed)
        .orElse(hasStarted && member.reportedVolumeContent().isEmpty());
  }

  private static boolean isRunning(PodFacts pod) {
    return pod.container() instanceof PodFacts.ContainerState.Running;
  }

  private static boolean isFirstRun(PodFacts pod) {
    return pod.process().restarts() == 0 && pod.latestExit().isEmpty();
  }
}
