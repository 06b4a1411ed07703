package dev.quorate.cli.command.adopt;

import dev.quorate.cli.adopt.AdoptionCheck;
import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourcePods;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.model.kubernetes.ResourceNames;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The arguments that select the ensemble to take over, and the ZookeeperCluster that replaces it.
 */
final class SourceOptions {
  @Parameters(
      paramLabel = "NAME",
      description =
          "Name of the StatefulSet or Deployment of the existing ensemble. With"
              + " --servers: name of the new ZookeeperCluster.")
  private String name;

  @Option(
      names = "--to",
      paramLabel = "[NAMESPACE/]CLUSTER",
      description =
          "Migrate to new members in a ZookeeperCluster with this"
              + " name, even if in-place adoption is possible.")
  private String to;

  @Option(
      names = "--servers",
      paramLabel = "HOST:PORT",
      split = ",",
      description =
          "Addresses of all servers of an ensemble that runs outside this"
              + " Kubernetes cluster. Your machine must be able to connect to them.")
  private List<String> servers = List.of();

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "Image of the members, for spec.image.")
  private String image = "";

  String name() {
    return name;
  }

  /** Returns the cluster of {@code --to}, or else the one with the name of the source. */
  ResourceNames target(ApiConnection apiConnection) {
    return AdoptionMode.parseTarget(to == null ? name : to, apiConnection.namespace());
  }

  String image() {
    return image.strip();
  }

  AdoptionCheck check(ApiConnection apiConnection, CommandContext context, String memberImage) {
    var reader =
        new SourceEnsembleReader(apiConnection, new SourcePods(apiConnection, context.routes()));
    var source =
        servers.isEmpty()
            ? reader.read(name, target(apiConnection).namespace())
            : reader.read(name, servers.stream().map(String::strip).toList());
    var mode = to == null ? AdoptionMode.of(source) : AdoptionMode.migrateTo(source, to);
    return AdoptionCheck.of(
        source,
        mode,
        memberImage,
        apiConnection.client().getKubernetesSerialization(),
        context.clock().instant());
  }
}
