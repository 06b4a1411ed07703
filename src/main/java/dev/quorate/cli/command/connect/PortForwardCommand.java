package dev.quorate.cli.command.connect;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.EnsemblePortForwarder;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.model.quorum.ServerLine;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code port-forward} command. Forwards a local port to the ready members of an ensemble. */
@Command(
    name = "port-forward",
    description = {
      "Forward a local port to an ensemble.",
      "Each connection is routed to a ready member. Runs until you press Ctrl-C. Unlike kubectl"
          + " port-forward, it keeps working when a member restarts."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk port-forward zk --port 12181")
public final class PortForwardCommand extends ClusterCommand {

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Local port to listen on (default: 2181, or 2281 if the ensemble requires TLS).")
  private Optional<Integer> port = Optional.empty();

  public PortForwardCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws InterruptedException {
    var facts = readCluster();
    facts.requirePods(); // Without them, every connection would fail.
    int memberPort = SessionAccess.of(api(), facts).port();
    try (var ensemblePortForwarder =
        EnsemblePortForwarder.open(context, api(), name, memberPort, port.orElse(memberPort))) {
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
    return ExitCode.OK;
  }
}
