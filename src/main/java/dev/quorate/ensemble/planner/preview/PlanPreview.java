package dev.quorate.ensemble.planner.preview;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.plan.PendingStep;
import dev.quorate.ensemble.plan.PendingSteps;
import dev.quorate.ensemble.plan.PendingSteps.Approval;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanOutline;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.Role;
import java.util.List;
import java.util.Optional;

/**
 * Computes the steps that the planning rules will take next and whether the user has approved them.
 * It is used for ensembles that require manual approval.
 *
 * @param rules the rules in evaluation order
 */
public record PlanPreview(List<PlanningRule> rules) {

  /** Returns a known, empty result if there are no steps or no approval is required. */
  public Probed<Optional<PendingSteps>> pendingSteps(PlanInput input) {
    if (!input.ensemble().approval().required()) {
      return Probed.known(Optional.empty());
    }
    if (!input.quorum().isAvailable()) {
      return Probed.unknown("the operator cannot compute a plan because it cannot reach a leader");
    }
    var steps = new PlanSimulator(rules).simulate(input);
    return Probed.known(
        steps.isEmpty() ? Optional.empty() : Optional.of(withApprovalState(input, steps)));
  }

  private static PendingSteps withApprovalState(PlanInput input, List<PendingStep> steps) {
    var planOutline = PlanOutline.of(steps);
    var published = new PlanOutline(input.state().publishedOutline());
    var approvedHash = input.ensemble().approval().approvedHash();
    String hash = hash(input, planOutline);
    if (approvedHash.equals(Optional.of(hash))) {
      return new PendingSteps(hash, Approval.APPROVED, steps, planOutline);
    }
    String publishedHash = hash(input, published);
    return approvedHash.equals(Optional.of(publishedHash)) && planOutline.isRemainderOf(published)
        ? new PendingSteps(publishedHash, Approval.APPROVED, steps, published)
        : new PendingSteps(
            hash,
            approvedHash.isPresent() ? Approval.OUTDATED : Approval.WAITING,
            steps,
            planOutline);
  }

  /** Hashes the target state and the steps that lead to it. */
  private static String hash(PlanInput input, PlanOutline planOutline) {
    return Fingerprint.of(
        List.of(
            input.ensemble().version().toString(),
            input.ensemble().image(),
            targetState(input, Role.VOTER),
            targetState(input, Role.OBSERVER),
            planOutline.lines()));
  }

  /**
   * Returns the desired member count and revision. A role without desired members has no revision.
   */
  private static List<String> targetState(PlanInput input, Role role) {
    var desired = input.ensemble().desiredIds(role);
    return desired.isEmpty()
        ? List.of()
        : List.of(
            Integer.toString(desired.size()),
            input.desired().revisions().forMember(desired.first()).orElseThrow());
  }
}
