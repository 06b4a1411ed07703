package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.model.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reports an incomplete superuser Secret and blocks all disruptions until the user has fixed it.
 * Without the digest no new pod starts, and without the password no member can join or leave.
 */
final class SuperuserSecretRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    return RuleResult.reportIfAny(findBlocker(input).stream().toList());
  }

  /** No requeue is needed, because a change of the Secret triggers a reconciliation. */
  static Optional<DisruptionBlocker> findDisruptionBlocker(
      PlanInput input, RuleResult.Disrupt disruption) {
    return findBlocker(input).map(blocker -> new DisruptionBlocker(blocker, Instant.MAX));
  }

  static Optional<Blocker> findBlocker(PlanInput input) {
    List<String> missing = input.state().superuser().missingKeys();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Blocker.of(
                Reason.SUPERUSER_REFUSED,
                ("the superuser Secret %s has no %s, so the operator starts no changes."
                        + " Restore the Secret, or delete it: the operator then generates a"
                        + " new password and performs a rolling restart")
                    .formatted(input.names().superuserSecret(), String.join(" and no ", missing))));
  }
}
