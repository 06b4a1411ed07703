package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.kubernetes.PodSecurityDefaults;
import dev.quorate.model.quorum.Role;
import java.util.Optional;

/**
 * Decides whether member pods run with Unix user IDs (UIDs) that the Kubernetes cluster assigns, as
 * OpenShift does. An ensemble that has formed (has had a quorum) keeps its current UIDs: an
 * administrator may have allowed it to use fixed ones, and this is no reason to restart members.
 */
final class AssignedUidPolicy {
  private AssignedUidPolicy() {}

  /**
   * @param platformAssignsUids whether the Kubernetes cluster assigns user IDs; empty while that is
   *     unknown
   */
  static boolean usesAssignedUids(Optional<Boolean> platformAssignsUids, ObservedState state) {
    var currentSetting = currentSetting(state);
    return platformAssignsUids
        .map(assigns -> assigns && currentSetting.orElse(true))
        .orElseGet(() -> currentSetting.orElse(false));
  }

  /** Reads the setting from the membership ConfigMap or, if that is lost, from the pod template. */
  private static Optional<Boolean> currentSetting(ObservedState state) {
    var recorded = state.knownMembership();
    return recorded.isPresent()
        ? recorded.filter(RecordedMembership::formed).map(RecordedMembership::assignedUsers)
        : state
            .statefulSet(Role.VOTER)
            .flatMap(StatefulSetFacts::template)
            .map(template -> template.pod().getSpec().getSecurityContext())
            .map(PodSecurityDefaults::isUserAssigned);
  }
}
