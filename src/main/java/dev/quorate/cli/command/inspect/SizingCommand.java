package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFinder;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.ImpactPrinter;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.command.backup.RestoreTarget;
import dev.quorate.cli.screen.ExpectedImpact;
import dev.quorate.cli.screen.MemberSize;
import dev.quorate.cli.screen.SizingReport;
import dev.quorate.cli.screen.SizingScreen;
import dev.quorate.ensemble.state.Probed;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code sizing} command. Compares the resources and limits of an ensemble with its data. */
@Command(
    name = "sizing",
    mixinStandardHelpOptions = true,
    description = {
      "Recommend memory, disk space and initLimit.",
      "Reads the amount of data from the members, and shows which settings are too small for it."
          + " The command changes nothing."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk sizing zk", "  kubectl zk sizing zk -o json"})
public final class SizingCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Mixin private OutputOption output;

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  public SizingCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    try (var apiConnection = ApiConnection.open(options, context)) {
      var resource = new ClusterFinder(apiConnection).require(name);
      var facts = new ClusterReader(apiConnection, context).readWithMembers(resource);
      var members =
          new LiveMemberReader(context.routes(), apiConnection, facts.namespace())
              .readReports(facts.requirePods()).values().stream()
                  .flatMap(member -> member.ifKnown().flatMap(MemberSize::of).stream())
                  .toList();
      facts
          .live()
          .forEach((pod, member) -> {
            if (member instanceof Probed.Unknown<?>(String reason)) {
              context.err().printf("Cannot query %s: %s.%n", pod, reason);
            }
          });
      int heap = new RestoreTarget(apiConnection, resource).limits().heapMebibytes();
      var report = SizingReport.of(facts, members, heap);
      output.print(
          context, () -> SizingScreen.of(report, options.colorMode(context)), () -> report);
      if (!output.isMachineReadable()) {
        context.out().println();
        ExpectedImpact.ofRollingRestart(facts)
            .ifPresent(impact ->
                new ImpactPrinter(context, apiConnection, facts)
                    .print("A rolling restart", impact));
      }
      context.out().flush();
      if (members.size() < facts.requirePods().size()) {
        context
            .err()
            .println("Not all members reported their size, so the figures may be too low.");
        return ExitCode.PROBLEMS;
      }
      return ExitCode.OK;
    }
  }
}
