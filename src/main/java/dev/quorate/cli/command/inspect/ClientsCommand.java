package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.screen.ClientsScreen;
import dev.quorate.cli.text.Lines;
import dev.quorate.ensemble.observe.ClientPodFinder;
import dev.quorate.ensemble.state.ClientPod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code clients} command. Shows which clients have sessions, and which have not reconnected
 * after an interruption.
 */
@Command(
    name = "clients",
    mixinStandardHelpOptions = true,
    description = {
      "List connected and missing clients.",
      "Shows the sessions of each client address, and the clients"
          + " that have not reconnected after an interruption."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk clients zk")
public final class ClientsCommand implements Callable<Integer> {
  /** Limits the pod lookups, because each one is a request to the API server. */
  private static final int MAX_POD_LOOKUPS = 100;

  @Parameters(paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Mixin private ClusterOptions options;
  private final CommandContext context;

  public ClientsCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    try (var apiConnection = ApiConnection.open(options, context)) {
      var facts = new ClusterReader(apiConnection, context).readWithoutMembers(name);
      var pods = facts.requirePods();
      var members =
          new LiveMemberReader(context.routes(), apiConnection, apiConnection.namespace())
              .readClients(pods);
      var screen = new ClientsScreen(members, facts.resource().getStatus());
      Map<String, ClientPod> podsByAddress = new HashMap<>();
      screen.addresses().stream()
          .limit(MAX_POD_LOOKUPS)
          .forEach(address ->
              findPod(apiConnection, address).ifPresent(pod -> podsByAddress.put(address, pod)));
      Lines.print(context.out(), screen.lines(podsByAddress, options.colorMode(context)));
      return ExitCode.OK;
    }
  }

  /**
   * Finds the pod that has an IP address. Falls back to the ensemble's namespace if the user may
   * not list pods in all namespaces.
   */
  private static Optional<ClientPod> findPod(ApiConnection apiConnection, String address) {
    return Stream.of(Set.<String>of(), Set.of(apiConnection.namespace()))
        .flatMap(namespaces ->
            new ClientPodFinder(apiConnection.client(), namespaces)
                .findByAddress(address).ifKnown().stream())
        .findFirst()
        .flatMap(pod -> pod)
        .filter(pod -> !pod.hostNetwork());
  }
}
