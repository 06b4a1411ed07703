package dev.quorate.planner.preview;

import dev.quorate.facts.Probed;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.plan.Ahead;
import dev.quorate.plan.Blocker;
import dev.quorate.plan.Objection;
import dev.quorate.plan.PlanInput;
import dev.quorate.plan.RuleResult;
import java.time.Instant;
import java.util.Optional;

/** Has a person approved what lies ahead, when one has to? */
public record ApprovalQuestion(Preview preview) {

  public Optional<Objection> objection(PlanInput input, RuleResult.Begin next) {
    if (!input.ensemble().approval().required()) {
      return Optional.empty();
    }
    return switch (preview.of(input)) {
      case Probed.Known<Optional<Ahead>>(Optional<Ahead> ahead) -> objection(input, next, ahead);
      case Probed.Unknown<Optional<Ahead>>(String why) -> objection(why);
    };
  }

  /** It has to be the next step of exactly the plan that was shown. */
  private static Optional<Objection> objection(
      PlanInput input, RuleResult.Begin next, Optional<Ahead> ahead) {
    boolean foreseen =
        ahead.map(a -> a.steps().getFirst()).filter(step -> step.begins(input, next)).isPresent();
    if (!foreseen) {
      return objection("the next steps cannot be planned now; " + next.stage().message());
    }
    return ahead
        .filter(a -> a.approval() != Ahead.Approval.APPROVED)
        .flatMap(a -> objection(message(input, a)));
  }

  private static Optional<Objection> objection(String why) {
    return Optional.of(new Objection(Blocker.of(Reason.WAITING_FOR_APPROVAL, why), Instant.MAX));
  }

  private static String message(PlanInput input, Ahead ahead) {
    var names = input.ensemble().names();
    String outdated =
        ahead.approval() == Ahead.Approval.OUTDATED
            ? "; the annotation approves %s, which is another plan"
                .formatted(input.ensemble().approval().given().orElseThrow())
            : "";
    return "the plan (status.plan, steps: %d) waits for approval: kubectl -n %s annotate zkc/%s %s=%s --overwrite %s%s"
        .formatted(
            ahead.steps().size(),
            names.namespace(),
            names.cluster(),
            Labels.APPROVE,
            ahead.hash(),
            Labels.KEPT_BY_FLUX,
            outdated);
  }
}
