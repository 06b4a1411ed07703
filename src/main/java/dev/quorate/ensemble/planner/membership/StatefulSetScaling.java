package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.PendingTemplate;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.planner.volume.PvcTemplates;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.stream.Stream;

/**
 * Maps members to the replica count of a StatefulSet, and builds scaled copies of it. A StatefulSet
 * always creates the ordinals from 0 upwards, so the highest ordinal determines the count.
 */
public final class StatefulSetScaling {
  private StatefulSetScaling() {}

  /**
   * Returns the replica count that covers every committed or desired member of the role. An
   * unmanaged server needs no pod, but an existing pod with the same ID is kept while that ID is
   * committed.
   */
  static int requiredReplicas(Role role, PlanInput input) {

    var resourceNames = input.names();
    var configured =
        input.committedConfig().servers().stream()
            .filter(server ->
                resourceNames.isManaged(server) || input.state().isWithinReplicas(server.id()))
            .map(ServerLine::id);
    return input
        .state()
        .numbering()
        .requiredReplicas(
            role, Stream.concat(configured, input.ensemble().desiredIds(role).stream()).toList());
  }

  /**
   * Whether the member is synced and its pod will stay. A member whose pod is being removed still
   * follows the leader briefly, and its next pod may start on a volume with an old configuration.
   */
  static boolean isReadyToJoin(ObservedState state, MemberId id) {
    boolean terminating = state.member(id).pod().map(PodFacts::terminating).orElse(true);
    return state.quorum().joinable().contains(id)
        && !terminating
        && !state.member(id).isPodToBeReplaced()
        && state.isWithinReplicas(id);
  }

  /** Returns the StatefulSet to apply, with the given replica count. Scaling releases no change. */
  public static StatefulSet withReplicas(Role role, PlanInput input, int replicas) {
    var desired = input.desired().statefulSet(role).orElseThrow();
    var set =
        PendingTemplate.of(input, role)
            .map(change -> change.keepLiveTemplateIn(desired))
            .orElse(desired);
    return new StatefulSetBuilder(PvcTemplates.withApplicableTemplates(role, set, input.state()))
        .editSpec()
        .withReplicas(replicas)
        .endSpec()
        .build();
  }

  public static StatefulSet withZeroReplicas(Role role, PlanInput input) {
    return withReplicas(role, input, 0);
  }
}
