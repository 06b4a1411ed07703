package dev.quorate.cli.command.change;

import dev.quorate.api.PlanStatus;
import dev.quorate.cli.cluster.AnnotationWriter;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.ImpactPrinter;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.screen.ExpectedImpact;
import dev.quorate.cli.screen.PlanScreen;
import dev.quorate.model.kubernetes.Labels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code plan} command. Shows the steps of the pending change, or approves the plan by its
 * hash.
 */
@Command(
    name = "plan",
    description = {
      "Show or approve a pending change.",
      "Lists the steps that the operator plans, their effect on the quorum, and the"
          + " expected duration and write pause. A"
          + " plan exists only if changes require approval (spec.rollout.approval:"
          + " Manual, or the annotation zookeeper.quorate.dev/plan)."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk plan zk", "  kubectl zk plan zk --approve z56vnjkjnk"})
public final class PlanCommand extends ClusterCommand {

  @Option(
      names = "--approve",
      paramLabel = "HASH",
      description = "Approve the plan with this hash. Fails if the plan has changed.")
  private String hash;

  @Mixin private OutputOption output;

  public PlanCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    if (hash != null && output.isMachineReadable()) {
      throw new CommandException("--approve cannot be combined with -o.");
    }
    var facts = readCluster();
    if (hash != null) {
      approve(facts);
    } else {
      output.print(context, () -> PlanScreen.of(facts, colorMode()), () -> toDocument(facts));
      if (!output.isMachineReadable()) {
        printImpact(facts);
      }
    }
    context.out().flush();
    return PlanScreen.isUnknown(facts) ? ExitCode.PROBLEMS : ExitCode.OK;
  }

  /** Without a plan, shows the impact of the most common change. */
  private void printImpact(ClusterFacts facts) {
    var subject = facts.plan().isPresent() ? "This plan" : "A rolling restart";
    facts
        .plan()
        .map(plan -> ExpectedImpact.ofPlan(facts, plan))
        .orElseGet(() -> ExpectedImpact.ofRollingRestart(facts))
        .ifPresent(impact -> {
          context.out().println();
          new ImpactPrinter(context, api(), facts).print(subject, impact);
        });
  }

  private static Map<String, Object> toDocument(ClusterFacts facts) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("namespace", facts.namespace());
    document.put("name", facts.name());
    document.put("asksForApproval", PlanScreen.requiresApproval(facts));
    facts.plan().ifPresent(plan -> document.put("plan", plan));
    facts
        .plan()
        .flatMap(plan -> ExpectedImpact.ofPlan(facts, plan))
        .ifPresent(impact -> document.put("expected", impact));
    return document;
  }

  /**
   * Approves the plan only if the hash is current, so that an old hash cannot approve a plan that
   * the user has not read.
   */
  private void approve(ClusterFacts facts) {
    var currentHash =
        facts
            .plan()
            .map(PlanStatus::hash)
            .orElseThrow(() ->
                new CommandException(
                    "There is no plan to approve: the current spec has none. For details: "
                        + hints().plan()));
    if (!currentHash.equals(hash)) {
      throw new CommandException(
          "Nothing was approved because the current plan has a different hash, %s. Review it first: %s"
              .formatted(currentHash, hints().plan()));
    }
    new AnnotationWriter(api()).annotateCluster(facts.name(), Labels.APPROVE, hash);
    print(
        List.of(
            "Plan %s is approved.".formatted(hash), "To watch the progress: " + hints().watch()));
  }
}
