package dev.quorate.ensemble.planner.adjust;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DecisionTrail;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PendingTemplate;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.policy.ChangeSlotGate;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a {@link PendingTemplate} out of its StatefulSet until the change may reach its first
 * member, so that a drained or deleted pod returns with the settings that it had (invariant I17).
 *
 * <p>Releasing a change takes a separate reconciliation. It applies the template, and the step that
 * needs the template follows when the StatefulSet controller has seen it.
 */
public final class TemplateHold {
  /** Why a change may enter its StatefulSet. */
  enum Release {
    /** The next action is the first one of the change, or is pointless without it. */
    NEEDED_BY_NEXT_STEP,
    /** The ConfigMap of the live template is gone, so no pod can start from it. */
    CONFIG_MAP_MISSING,
    /** The API server rejects the live template, so there is no pod that a rule could replace. */
    REJECTED_BY_API_SERVER,
    /** The kubelet rejects the live template, and no pod from it is ready. */
    REJECTED_BY_KUBELET,
    /** No member runs, and nothing but a change slot could hold the change back. */
    STOPPED,
    /** Nothing could hold the change back, so a member that is down anyway is its first member. */
    MEMBER_DOWN
  }

  private TemplateHold() {}

  /** Decides which changes are released, given what the rules want to do next. */
  public static Decision holdOrRelease(Decision decision) {
    if (decision.origin().repairsOnly().isPresent()) {
      return decision; // Such a plan applies no StatefulSet.
    }
    var step = PodStep.of(decision.input(), decision.result());
    List<PendingTemplate> held = new ArrayList<>();
    List<Release> releases = new ArrayList<>();
    Stream.of(Role.values())
        .flatMap(role -> PendingTemplate.of(decision.input(), role).stream())
        .forEach(change ->
            findRelease(change, step).ifPresentOrElse(releases::add, () -> held.add(change)));
    var result =
        step.flatMap(s -> s.waitForTemplate(held))
            .orElseGet(() -> explain(decision.result(), held));
    for (var release : releases) {
      result = DecisionTrail.endWith(result, "TemplateHold." + release);
    }
    return decision.with(result).withHeldTemplates(held);
  }

  /** Returns the input with the StatefulSets to apply. The desired revisions stay as they are. */
  public static PlanInput keepLiveTemplates(PlanInput input, List<PendingTemplate> held) {
    var desired = input.desired();
    for (var change : held) {
      var set = desired.statefulSet(change.role()).orElseThrow();
      desired = desired.withStatefulSet(change.role(), change.keepLiveTemplateIn(set));
    }
    return input.with(input.topology(), desired);
  }

  /** Returns empty if the change stays held. A rejected dry run prevents every release. */
  private static Optional<Release> findRelease(PendingTemplate change, Optional<PodStep> step) {
    if (change.input().admission().podRejection().isPresent()) {
      return Optional.empty();
    }
    return Stream.of(Release.values())
        .filter(release -> applies(release, change, step))
        .findFirst();
  }

  private static boolean applies(Release release, PendingTemplate change, Optional<PodStep> step) {
    return switch (release) {
      case NEEDED_BY_NEXT_STEP -> step.filter(next -> next.needs(change)).isPresent();
      case CONFIG_MAP_MISSING -> change.live().configFiles().isEmpty();
      case REJECTED_BY_API_SERVER -> change.isRejectedByApiServer();
      case REJECTED_BY_KUBELET -> isRejectedByKubelet(change);
      case STOPPED -> isStopped(change) && !change.mayBeHeldWithASlot();
      case MEMBER_DOWN -> !isStopped(change) && hasMemberDown(change) && !change.mayBeHeld();
    };
  }

  private static boolean isStopped(PendingTemplate change) {
    return change.input().state().replicas(change.role()) == 0;
  }

  private static boolean hasMemberDown(PendingTemplate change) {
    return change.expectedMembers().anyMatch(member -> member.serving().isEmpty());
  }

  private static boolean isRejectedByKubelet(PendingTemplate change) {
    return change.pods().anyMatch(TemplateHold::wasRejected)
        && change
            .pods()
            .noneMatch(
                pod -> pod.ready() && pod.runsRevision(change.live().revision().orElseThrow()));
  }

  private static boolean wasRejected(PodFacts pod) {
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
        ? input.admission().podRejection()
        : ChangeSlotGate.findBlocker(input).map(DisruptionBlocker::blocker);
  }
}
