package dev.quorate.cli.command.change;

import dev.quorate.api.PlanStatus;
import dev.quorate.cli.cluster.AnnotationWriter;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.ImpactPrinter;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.screen.ExpectedImpact;
import dev.quorate.cli.screen.PlanScreen;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.Lines;
import dev.quorate.model.Labels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code plan} command. Shows the steps of the pending change, or approves the plan by its
 * hash.
 */
@Command(
    name = "plan",
    mixinStandardHelpOptions = true,
    description = {
      "Show or approve a pending change.",
      "Lists the steps that the operator plans, their effect on the quorum, and the"
          + " expected duration and write pause. A"
          + " plan exists only if changes require approval (spec.rollout.approval:"
          + " Manual, or the annotation zookeeper.quorate.dev/plan)."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk plan zk", "  kubectl zk plan zk --approve z56vnjkjnk"})
public final class PlanCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Option(
      names = "--approve",
      paramLabel = "HASH",
      description = "Approve the plan with this hash. Fails if the plan has changed.")
  private String hash;

  @Mixin private OutputOption output;

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  public PlanCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (hash != null && output.isMachineReadable()) {
      throw new CommandException("--approve cannot be combined with -o.");
    }
    try (var apiConnection = ApiConnection.open(options, context)) {
      var facts = new ClusterReader(apiConnection, context).readWithoutMembers(name);
      if (hash != null) {
        approve(apiConnection, facts);
      } else {
        output.print(
            context,
            () -> PlanScreen.of(facts, options.colorMode(context)),
            () -> toDocument(facts));
        if (!output.isMachineReadable()) {
          printImpact(apiConnection, facts);
        }
      }
      context.out().flush();
      return PlanScreen.isUnknown(facts) ? ExitCode.PROBLEMS : ExitCode.OK;
    }
  }

  /** Without a plan, shows the impact of the most common change. */
  private void printImpact(ApiConnection apiConnection, ClusterFacts facts) {
    var subject = facts.plan().isPresent() ? "This plan" : "A rolling restart";
    facts
        .plan()
        .map(plan -> ExpectedImpact.ofPlan(facts, plan))
        .orElseGet(() -> ExpectedImpact.ofRollingRestart(facts))
        .ifPresent(impact -> {
          context.out().println();
          new ImpactPrinter(context, apiConnection, facts).print(subject, impact);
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
  private void approve(ApiConnection apiConnection, ClusterFacts facts) {
    var commandHints = new CommandHints(facts.namespace(), facts.name());
    var currentHash =
        facts
            .plan()
            .map(PlanStatus::hash)
            .orElseThrow(() ->
                new CommandException(
                    "There is no plan to approve: the status has none. For details: "
                        + commandHints.plan()));
    if (!currentHash.equals(hash)) {
      throw new CommandException(
          "Nothing was approved because the current plan has a different hash, %s. Review it first: %s"
              .formatted(currentHash, commandHints.plan()));
    }
    new AnnotationWriter(apiConnection).annotateCluster(facts.name(), Labels.APPROVE, hash);
    Lines.print(
        context.out(),
        List.of(
            "Plan %s is approved.".formatted(hash),
            "To watch the progress: " + commandHints.watch()));
  }
}
