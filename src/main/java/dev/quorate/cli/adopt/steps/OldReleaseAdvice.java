package dev.quorate.cli.adopt.steps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.cli.adopt.source.HelmRelease;
import dev.quorate.cli.adopt.source.SourceOwner;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells the user what to do with the release that installed the source. A parent chart needs the
 * ensemble's address in the same upgrade that disables its own ZooKeeper.
 *
 * @param service the Service that clients use, which stays
 */
record OldReleaseAdvice(
    SourceOwner owner, Optional<HelmRelease> release, Service service, int port) {
  private static final String EXTERNAL_SERVERS =
      """
      zookeeper:
        enabled: false
      externalZookeeper:
        servers: [%s]
      """;

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (owner.helmRelease().isPresent() && release.isEmpty()) {
      lines.add(
          "Helm's record of the release %s is not in a Secret, so it was not changed. If it is stored elsewhere, never uninstall that release."
              .formatted(owner.helmRelease().get()));
    }
    owner
        .parentChart()
        .ifPresentOrElse(
            chart ->
                lines.add(
                    values(chart)
                        .map(values ->
                            "The chart %s cannot be upgraded until you add these values:\n\n%s"
                                .formatted(chart, values))
                        .orElse(
                            "The chart %s cannot be upgraded until you disable its ZooKeeper and, in the same upgrade, give it the address %s."
                                .formatted(chart, address()))),
            () ->
                release
                    .flatMap(_ -> owner.helmRelease())
                    .ifPresent(name ->
                        lines.add(
                            "You can uninstall the old release now: helm uninstall %s -n %s"
                                .formatted(name, service.getMetadata().getNamespace()))));
    owner
        .gitOpsTool()
        .ifPresent(tool ->
            lines.add(
                "Remove the source from the manifests that %s applies, and resume it. If the source is a subchart, give its parent the address %s."
                    .formatted(tool, address())));
    return lines;
  }

  private String address() {
    return service.getMetadata().getName() + ":" + port;
  }

  private Optional<String> values(String chart) {
    String host = service.getMetadata().getName();
    String hostAndPort = EXTERNAL_SERVERS.formatted("{host: %s, port: %d}".formatted(host, port));
    var external = at("/chart/values/externalZookeeper");
    return switch (chart) {
      case "pulsar" -> Optional.of(pulsarValues());
      case "pinot" -> Optional.of(pinotValues());
      case "signoz" -> Optional.of("clickhouse:\n" + hostAndPort.indent(2));
      case String _ when external.has("port") ->
          Optional.of(EXTERNAL_SERVERS.formatted(host) + "  port: " + port + "\n");
      case String _ when external.has("servers") ->
          Optional.of(EXTERNAL_SERVERS.formatted('"' + address() + '"'));
      case "clickhouse" -> Optional.of(hostAndPort);
      default -> Optional.empty();
    };
  }

  /** Without its own ZooKeeper, Pulsar's chart gives only its init jobs an address. */
  private String pulsarValues() {
    return """
    components:
      zookeeper: false
    pulsar_metadata:
      userProvidedZookeepers: "%1$s"
    broker:
      configData:
        metadataStoreUrl: "zk:%1$s%2$s"
        bookkeeperMetadataServiceUri: "zk+hierarchical://%1$s%2$s/ledgers"
    bookkeeper:
      configData:
        metadataServiceUri: "zk+hierarchical://%1$s%2$s/ledgers"
    autorecovery:
      configData:
        metadataServiceUri: "zk+hierarchical://%1$s%2$s/ledgers"
    toolset:
      configData:
        metadataServiceUri: "zk+hierarchical://%1$s%2$s/ledgers"
    """
        .formatted(address(), at("/config/metadataPrefix").asText(""));
  }

  private String pinotValues() {
    return """
    zookeeper:
      enabled: false
      urlOverride: "%s"
    """
        .formatted(address());
  }

  private JsonNode at(String pointer) {
    return release
        .map(revision -> revision.content().at(pointer))
        .orElse(MissingNode.getInstance());
  }
}
