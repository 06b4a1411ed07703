package dev.quorate.ensemble.planner.quorum;

import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Waits until a StatefulSet owns every pod. Pods have no owner briefly while their StatefulSet is
 * replaced. If the resource were deleted then, they would keep running, because objects without an
 * owner are not garbage collected.
 */
public final class OrphanedPodRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    List<String> orphans = findOrphanedPods(input);
    if (orphans.isEmpty()) {
      return RuleResult.notApplicable();
    }
    String message =
        ("waiting for the new StatefulSet to own %s; deleting the"
                + " ZookeeperCluster now would leave these pods behind")
            .formatted(String.join(", ", orphans));
    return RuleResult.waitFor(Reason.REPLACING_STATEFULSET, message);
  }

  /** A cached pod may still name an owner that has already been deleted. */
  private static List<String> findOrphanedPods(PlanInput input) {
    Set<String> sets =
        input.state().statefulSets().values().stream()
            .map(set -> set.version().uid())
            .collect(Collectors.toSet());
    Set<String> orphans =
        input.state().objects().stream()
            .filter(object -> object.kind().equals("Pod") && !object.terminating())
            .filter(pod -> pod.controllerUid().filter(sets::contains).isEmpty())
            .map(LiveObject::uid)
            .collect(Collectors.toSet());
    return input
        .state()
        .pods()
        .filter(pod -> orphans.contains(pod.uid()))
        .map(PodFacts::name)
        .toList();
  }
}
