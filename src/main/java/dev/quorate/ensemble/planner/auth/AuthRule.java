package dev.quorate.ensemble.planner.auth;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.spec.AuthSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains why members do not require SASL yet, and reports Secrets of the user that the operator
 * has not passed on to the members.
 */
public final class AuthRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    var problems = findProblems(input);
    boolean waitsToRequire =
        input.ensemble().auth().sasl().filter(AuthSettings.Sasl::required).isPresent()
            && input.topology().auth().sasl() != AuthStage.Sasl.REQUIRED;
    var clients =
        waitsToRequire
            ? SaslClientCheck.findClientsWithoutLogin(input.ensemble(), input.state())
            : Optional.<Blocker>empty();
    return clients.isPresent()
        ? RuleResult.waitIfBlocked(Stream.concat(problems.stream(), clients.stream()).toList())
        : RuleResult.reportIfAny(problems);
  }

  /** Returns why Secrets of the user were not passed on. Every plan reports these. */
  public static List<Blocker> findProblems(PlanInput input) {
    return input.state().auth().credentials().problems().stream()
        .map(problem ->
            Blocker.of(
                Reason.CREDENTIALS_INVALID,
                problem + ". Until then, members keep the last usable content"))
        .toList();
  }
}
