package dev.quorate.cli.screen;

import dev.quorate.api.ApprovalMode;
import dev.quorate.api.CanaryStatus;
import dev.quorate.api.PlanStatus;
import dev.quorate.api.RolloutSpec;
import dev.quorate.api.StepStatus;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.TextPage;
import dev.quorate.cli.text.Tone;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.kubernetes.Labels;
import java.util.List;
import java.util.Optional;

/**
 * Renders the output of the {@code plan} command: the pending steps, their effect on the quorum,
 * and how to approve them.
 */
public final class PlanScreen {
  private static final String INDENT = "   ";
  private static final String APPROVED = "Approved";
  private static final String OUTDATED = "Outdated";

  private final ClusterFacts facts;
  private final CommandHints commandHints;
  private final TextPage textPage;

  private PlanScreen(ClusterFacts facts, ColorMode colorMode) {
    this.facts = facts;
    this.commandHints = new CommandHints(facts.namespace(), facts.name());
    this.textPage = new TextPage(colorMode);
  }

  public static List<String> of(ClusterFacts facts, ColorMode colorMode) {
    var screen = new PlanScreen(facts, colorMode);
    facts.plan().ifPresentOrElse(screen::addPlan, screen::addNoPlanMessage);
    return screen.textPage.toLines();
  }

  private void addNoPlanMessage() {
    String prefix = "%s in %s: ".formatted(textPage.bold(facts.name()), facts.namespace());
    if (isUnknown(facts)) {
      textPage.paragraph(
          prefix
              + "the plan is unknown, because the operator has not planned the current spec. To find out why: "
              + commandHints.doctor());
      return;
    }
    if (requiresApproval(facts)) {
      textPage.paragraph(
          prefix + "no change is pending. The next change will wait for your approval.");
      return;
    }
    textPage.paragraph(prefix + "no plan, because changes do not require approval.");
    textPage.paragraph("To review the next change before it starts:");
    textPage.line(INDENT + textPage.bold(commandHints.annotate(Labels.PLAN, "true")));
  }

  /** Returns whether the plan may be missing only because the operator could not compute it. */
  public static boolean isUnknown(ClusterFacts facts) {
    // Paused is Unknown while the spec is invalid.
    boolean isActive =
        facts.condition(ConditionType.PAUSED).filter(Conditions::isFalse).isPresent();
    boolean hasPlanned = facts.isReconciled() && isActive && facts.hasQuorum();
    return facts.plan().isEmpty() && requiresApproval(facts) && !hasPlanned;
  }

  /** Returns whether changes need manual approval, because of the spec or an annotation. */
  public static boolean requiresApproval(ClusterFacts facts) {

    boolean bySpec =
        Optional.ofNullable(facts.resource().getSpec())
            .map(ZookeeperClusterSpec::rollout)
            .map(RolloutSpec::approval)
            .filter(ApprovalMode.MANUAL::equals)
            .isPresent();
    return bySpec || facts.annotation(Labels.PLAN).filter("true"::equals).isPresent();
  }

  private void addPlan(PlanStatus plan) {
    textPage.line(
        "%s in %s: plan %s, %s"
            .formatted(
                textPage.bold(facts.name()),
                facts.namespace(),
                textPage.bold(plan.hash()),
                formatApproval(plan)));
    int done = plan.done() == null ? 0 : plan.done();
    if (done > 0) {
      textPage.line(done == 1 ? "1 step is done." : "%d steps are done.".formatted(done));
    }
    textPage.blankLine();
    List<StepStatus> steps = plan.steps() == null ? List.of() : plan.steps();
    steps.forEach(this::addStep);
    if (plan.more() != null && plan.more() > 0) {
      textPage.line("and %d more steps; see status.plan.outline".formatted(plan.more()));
    }
    if (!APPROVED.equals(plan.approval())) {
      textPage.blankLine().line("To approve this plan:");
      textPage.line(INDENT + textPage.bold(commandHints.command("plan", "--approve", plan.hash())));
    }
  }

  private String formatApproval(PlanStatus plan) {
    if (APPROVED.equals(plan.approval())) {
      return textPage.style(Tone.GOOD, "approved");
    }
    return textPage.style(
        Tone.WARNING,
        OUTDATED.equals(plan.approval())
            ? "changed since it was approved"
            : "waiting for approval");
  }

  private void addStep(StepStatus step) {
    textPage.line(
        "%s %s %s"
            .formatted(
                (step.number() + ".  ").substring(0, 3),
                textPage.bold(step.action()),
                step.subject()));
    if (step.why() != null && !step.why().isEmpty()) {
      textPage.paragraph(INDENT + " ", step.why());
    }
    if (step.canary() != null) {
      textPage.paragraph(INDENT + " ", "canary: " + describe(step.canary()));
    }
    if (step.quorum() != null) {
      textPage.paragraph(INDENT + " ", "quorum: " + step.quorum());
    }
  }

  private String describe(CanaryStatus canary) {
    var remaining = ExpectedImpact.remainingSoakTime(canary, facts.now());
    boolean hasRegressed =
        facts
            .condition(ConditionType.STALLED)
            .filter(stalled -> Reason.CANARY_REGRESSED.text().equals(stalled.reason()))
            .isPresent();
    if (hasRegressed || remaining.isZero()) {
      return "%s has not passed, so this step waits. To find out why: %s"
          .formatted(canary.member(), commandHints.doctor());
    }
    return "first %s must stay healthy for %s%s"
        .formatted(
            canary.member(),
            canary.until() == null ? "" : "another ",
            HumanFormat.duration(remaining));
  }
}
