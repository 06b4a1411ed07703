package dev.quorate.cli.command.connect;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.EnsemblePortForwarder;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.model.ServerLine;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code port-forward} command. Forwards a local port to the ready members of an ensemble. */
@Command(
    name = "port-forward",
    mixinStandardHelpOptions = true,
    description = {
      "Forward a local port to an ensemble.",
      "Each connection is routed to a ready member. Runs until you press Ctrl-C. Unlike kubectl"
          + " port-forward, it keeps working when a member restarts."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk port-forward zk --port 12181")
public final class PortForwardCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Local port to listen on (default: 2181, or 2281 if the ensemble requires TLS).")
  private Optional<Integer> port = Optional.empty();

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  public PortForwardCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    try (var apiConnection = ApiConnection.open(options, context)) {
      var facts = new ClusterReader(apiConnection, context).readWithoutMembers(name);
      facts.requirePods(); // Without them, every connection would fail.
      int memberPort = SessionAccess.of(apiConnection, facts).port();
      try (var ensemblePortForwarder =
          EnsemblePortForwarder.open(
              context, apiConnection, name, memberPort, port.orElse(memberPort))) {
        ensemblePortForwarder.onFailure(
            reason -> context.err().println("A connection failed: " + reason));
        context
            .out()
            .printf(
                "Forwarding from %s to %s%s. Press Ctrl-C to stop.%n",
                ensemblePortForwarder.address(),
                name,
                memberPort == ServerLine.TLS_CLIENT_PORT ? ", over TLS" : "");
        context.out().flush();
        new CountDownLatch(1).await();
      }
    }
    return ExitCode.OK;
  }
}
