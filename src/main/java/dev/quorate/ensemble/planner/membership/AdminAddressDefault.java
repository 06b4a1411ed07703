package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.quorum.AdminServerAddress;
import java.util.List;

/**
 * Decides whether ZooKeeper's AdminServer listens only on the loopback address when the spec does
 * not specify an address. Loopback is the default, unless the ensemble was created with an exposed
 * port, on which users may rely.
 *
 * <p>The value recorded in the membership ConfigMap decides. If that is lost, the pod templates
 * decide, and then the pods. If none of these exist, the ensemble counts as new.
 */
final class AdminAddressDefault {
  private AdminAddressDefault() {}

  static boolean isLoopback(ObservedState state) {
    return state
        .knownMembership()
        .map(RecordedMembership::adminOnLoopback)
        .orElseGet(() -> isLoopbackInPods(state));
  }

  private static boolean isLoopbackInPods(ObservedState state) {
    List<Boolean> templates =
        state.statefulSets().values().stream()
            .map(StatefulSetFacts::template)
            .flatMap(template -> template.stream())
            .map(template -> AdminServerAddress.isLoopback(template.pod().getSpec()))
            .toList();
    return templates.isEmpty()
        ? state.pods().allMatch(facts -> facts.has(PodFacts.Flag.ADMIN_ON_LOOPBACK))
        : !templates.contains(false);
  }
}
