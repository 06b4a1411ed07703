package dev.quorate.planner.membership;

import dev.quorate.facts.ObservedState;
import dev.quorate.facts.PodFacts;
import dev.quorate.model.MemberId;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import dev.quorate.plan.PlanInput;
import dev.quorate.planner.volume.ClaimTemplates;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.stream.Stream;

/** How many pods a StatefulSet makes: it knows only a number, and makes ordinals 0 and up. */
final class SetSize {
  private SetSize() {}

  /**
   * For every member of the role that is committed or wanted. A server that is not ours needs no
   * pod; but as long as its id is committed, a pod that has the same id is not taken away.
   */
  static int needed(Role role, PlanInput input) {

    var names = input.ensemble().names();
    var listed =
        input.committed().servers().stream()
            .filter(server -> names.isOurs(server) || input.state().isMade(server.id()))
            .map(ServerLine::id);
    return input
        .state()
        .numbering()
        .podsFor(role, Stream.concat(listed, input.ensemble().wanted(role).stream()).toList());
  }

  /**
   * Whether a member has all of the leader's data and a pod that stays. One whose pod is being
   * taken away still follows for a moment, and its next pod may start on a volume with an old list.
   */
  static boolean mayJoin(ObservedState state, MemberId id) {
    boolean going = state.member(id).pod().map(PodFacts::terminating).orElse(true);
    return state.quorum().joinable().contains(id)
        && !going
        && !state.member(id).getsNewPod()
        && state.isMade(id);
  }

  /** The StatefulSet as it is applied, with another number of pods. */
  static StatefulSet resized(Role role, PlanInput input, int replicas) {
    var set = input.desired().set(role).orElseThrow();
    return new StatefulSetBuilder(ClaimTemplates.keep(role, set, input.state()))
        .editSpec()
        .withReplicas(replicas)
        .endSpec()
        .build();
  }

  /** The same without pods. */
  static StatefulSet stopped(Role role, PlanInput input) {
    return resized(role, input, 0);
  }
}
