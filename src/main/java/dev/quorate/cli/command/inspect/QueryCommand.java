package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.screen.MemberResolver;
import dev.quorate.ensemble.state.Probed;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code query} command. Prints one member's response to a command of its AdminServer. */
@Command(
    name = "query",
    description = {
      "Print the metrics or settings of one member.",
      "Sends a read-only command to the member's AdminServer, which also responds when the client"
          + " port has no free connection."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk query zk zk-0 | grep fsynctime")
public final class QueryCommand extends ClusterCommand {
  /** The AdminServer also has commands that change the server. */
  private static final List<String> COMMANDS =
      List.of("monitor", "configuration", "voting_view", "watch_summary");

  @Parameters(
      index = "1",
      paramLabel = "POD",
      description = "Name of the member's pod, or a voter's ordinal.")
  private String podName;

  @Parameters(
      index = "2",
      paramLabel = "QUERY",
      defaultValue = "monitor",
      description = "monitor (the default), configuration, voting_view or watch_summary.")
  private String command;

  public QueryCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    if (!COMMANDS.contains(command)) {
      throw new CommandException(
          "There is no query %s. Use one of: %s.".formatted(command, String.join(", ", COMMANDS)));
    }
    podName = MemberResolver.toPodName(name, podName);
    var facts = readCluster();
    var reader = new LiveMemberReader(context.routes(), api());
    switch (reader.query(findPod(facts.requirePods()), command)) {
      case Probed.Known<String>(var json) -> json.lines().forEach(context.data()::println);
      case Probed.Unknown<String>(var reason) ->
          throw new CommandException("Cannot query %s: %s.".formatted(podName, reason));
    }
    context.out().flush();
    return ExitCode.OK;
  }

  private PodSummary findPod(Collection<PodSummary> pods) {
    var names = pods.stream().map(PodSummary::name).toList();
    return pods.stream()
        .filter(pod -> pod.name().equals(podName))
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "%s has no pod %s. Its pods are: %s."
                    .formatted(name, podName, String.join(", ", names))));
  }
}
