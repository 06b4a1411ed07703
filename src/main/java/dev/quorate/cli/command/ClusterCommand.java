package dev.quorate.cli.command;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.text.CommandHints;
import picocli.CommandLine.Parameters;

/** The base of the commands whose first argument names a ZookeeperCluster. */
public abstract class ClusterCommand extends KubernetesCommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  protected String name;

  protected ClusterCommand(CommandContext context) {
    super(context);
  }

  /** Reads the resource and its pods, without querying the members. */
  protected final ClusterFacts readCluster() {
    return reader().readWithoutMembers(name);
  }

  protected final CommandHints hints() {
    return new CommandHints(api().namespace(), name);
  }
}
