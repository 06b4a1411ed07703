package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.model.Reason;
import java.util.List;
import java.util.Optional;

/**
 * Expands the members' volumes to the size in the spec. Volumes are expanded one at a time, the
 * leader's last, so that a failure affects only one. Then the StatefulSet is replaced, so that new
 * members get the new size. A volume is never shrunk.
 */
public final class VolumeExpansionRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    var violations = findViolations(input);
    return violations.isEmpty()
        ? VolumeExpansion.all(input)
            .flatMap(expansion -> nextStep(expansion).stream())
            .findFirst()
            .orElse(RuleResult.notApplicable())
        : RuleResult.waitIfBlocked(violations);
  }

  /** Reports sizes that would shrink a volume. New PVCs get the previous settings meanwhile. */
  public static List<Blocker> findViolations(PlanInput input) {
    return VolumeExpansion.all(input)
        .flatMap(expansion -> expansion.findViolations().stream())
        .map(text -> Blocker.of(Reason.VOLUME_CHANGE_REFUSED, text))
        .toList();
  }

  /**
   * The StatefulSet is replaced only after every volume has the new size, when nothing depends on
   * the old templates.
   */
  private static Optional<RuleResult> nextStep(VolumeExpansion expansion) {
    var replacement = new StatefulSetReplacement(expansion.input(), expansion.templates());
    return expansion
        .nextStep()
        .or(replacement::waitIfInProgress)
        .or(() ->
            expansion.templates().hasSizeChanged()
                ? Optional.of(replacement.start())
                : Optional.empty());
  }
}
