package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DecisionTrail;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PendingTemplate;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a {@link PendingTemplate} out of its StatefulSet until the change may reach its first
 * member, so that a drained or deleted pod returns with the settings that it had (invariant I17).
 *
 * <p>Releasing a change takes a separate reconciliation. It applies the template, and the step that
 * needs the template follows when the StatefulSet controller has seen it.
 *
 * @param held the changes that stay out of their StatefulSets
 * @param result what the plan does instead of the rules' result
 */
record TemplateHold(List<PendingTemplate> held, RuleResult result) {
  /** Decides which changes are released, given what the rules want to do next. */
  static TemplateHold of(PlanInput input, RuleResult next) {
    var step = PodStep.of(input, next);
    var held =
        Stream.of(Role.values())
            .flatMap(role -> PendingTemplate.of(input, role).stream())
            .filter(change -> !isReleased(change, step))
            .toList();
    var result = step.flatMap(s -> s.waitForTemplate(held)).orElseGet(() -> explain(next, held));
    return new TemplateHold(held, DecisionTrail.revise(next, "TemplateHold", result));
  }

  /** For a plan that applies no StatefulSet. */
  static TemplateHold none(RuleResult result) {
    return new TemplateHold(List.of(), result);
  }

  /** Returns the input with the StatefulSets to apply. The desired revisions stay as they are. */
  PlanInput applyTo(PlanInput input) {
    var desired = input.desired();
    for (var change : held) {
      var set = desired.statefulSet(change.role()).orElseThrow();
      desired = desired.withStatefulSet(change.role(), change.keepLiveTemplateIn(set));
    }
    return input.with(input.topology(), desired);
  }

  private static boolean isReleased(PendingTemplate change, Optional<PodStep> step) {
    return change.input().recent().podRejection().isEmpty()
        && (step.filter(s -> s.needs(change)).isPresent()
            || cannotStartPods(change)
            || (isStopped(change)
                ? !change.mayBeHeldWithASlot()
                : hasMemberDown(change) && !change.mayBeHeld()));
  }

  private static boolean isStopped(PendingTemplate change) {
    return change.input().state().replicas(change.role()) == 0;
  }

  /** If nothing holds the change back, a member that is down anyway is its first member. */
  private static boolean hasMemberDown(PendingTemplate change) {
    return change.expectedMembers().anyMatch(member -> member.serving().isEmpty());
  }

  /** Such a member never has a pod that a rule could find broken. */
  private static boolean cannotStartPods(PendingTemplate change) {
    return change.live().configFiles().isEmpty()
        || change.isRejectedByApiServer()
        || (change.pods().anyMatch(TemplateHold::isRejectedByKubelet)
            && change
                .pods()
                .noneMatch(pod -> pod.ready() && pod.revision().equals(change.live().revision())));
  }

  /** A pod that waits for the deletion of its old PVC is not rejected for its template. */
  private static boolean isRejectedByKubelet(PodFacts pod) {
    return pod.isInTerminalPhase()
        && pod.startDelay()
            .problem()
            .filter(problem -> problem.contains("Pod was rejected"))
            .isPresent();
  }

  /** Adds to a wait why the member that is down does not get the change. */
  private static RuleResult explain(RuleResult next, List<PendingTemplate> held) {
    var change = held.stream().filter(TemplateHold::hasMemberDown).findFirst();
    if (change.isEmpty() || !(next instanceof RuleResult.Wait(var stage, var blockers))) {
      return next;
    }
    return new RuleResult.Wait(
        new Stage(
            stage.reason(),
            stage.message()
                + "; a change is held back, so new pods keep the previous settings unless their member stays broken"),
        Stream.concat(blockers.stream(), findBlocker(change.get()).stream()).distinct().toList());
  }

  /** The blocker for a slot also makes the reconciler request one. */
  private static Optional<Blocker> findBlocker(PendingTemplate change) {
    var input = change.input();
    return change.mayBeHeldWithASlot()
        ? input.recent().podRejection()
        : ChangeSlotGate.findBlocker(input).map(DisruptionBlocker::blocker);
  }
}
