package dev.quorate.cli;

import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.Connection;
import dev.quorate.cli.cluster.LiveReader;
import dev.quorate.cli.screen.ClientsScreen;
import dev.quorate.cli.text.Lines;
import dev.quorate.clients.ClientPods;
import dev.quorate.facts.ClientPod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Who is connected, and who no longer is. */
@Command(
    name = "clients",
    mixinStandardHelpOptions = true,
    description = "Show who has sessions, and who has not come back after an interruption.")
final class ClientsCommand implements Callable<Integer> {
  /** Each is a request to the API server. */
  private static final int MOST_PODS = 100;

  @Parameters(paramLabel = "NAME", description = "The ZookeeperCluster.")
  private String name;

  @Mixin private ClusterOptions options;
  private final CommandContext context;

  ClientsCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    try (var connection = Connection.open(options, context)) {
      var facts = new ClusterReader(connection, context).withoutMembers(name);
      var pods = facts.neededPods();
      var members =
          new LiveReader(context.routes(), connection, connection.namespace()).clients(pods);
      var screen = new ClientsScreen(members, facts.resource().getStatus());
      Map<String, ClientPod> found = new HashMap<>();
      screen.addresses().stream()
          .limit(MOST_PODS)
          .forEach(address -> pod(connection, address).ifPresent(pod -> found.put(address, pod)));
      Lines.print(context.out(), screen.lines(found, options.ink(context)));
      return ExitCode.CLEAR;
    }
  }

  /** Whoever may not look into all namespaces sees the ensemble's own. */
  private static Optional<ClientPod> pod(Connection connection, String address) {
    return Stream.of(Set.<String>of(), Set.of(connection.namespace()))
        .flatMap(namespaces ->
            new ClientPods(connection.client(), namespaces).at(address).ifKnown().stream())
        .findFirst()
        .flatMap(pod -> pod)
        .filter(pod -> !pod.hostNetwork());
  }
}
