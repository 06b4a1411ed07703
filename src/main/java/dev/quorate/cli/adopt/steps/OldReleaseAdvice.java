package dev.quorate.cli.adopt.steps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.cli.adopt.source.FluxRelease;
import dev.quorate.cli.adopt.source.HelmRelease;
import dev.quorate.cli.adopt.source.SourceOwner;
import dev.quorate.model.ShellLine;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells the user what to do with the release that installed the source. A parent chart needs the
 * ensemble's address in the same upgrade that disables its own ZooKeeper.
 *
 * @param owner what the labels and annotations of the source say about who installed it
 * @param editedRecord Helm's newest record of the release, which was edited so that an uninstall
 *     keeps the ensemble's objects; empty if no record was edited
 * @param service the Service that clients use, which stays
 */
record OldReleaseAdvice(
    SourceOwner owner,
    Optional<FluxRelease> flux,
    Optional<HelmRelease> editedRecord,
    Service service,
    int port) {
  private static final String EXTERNAL_SERVERS =
      """
      zookeeper:
        enabled: false
      externalZookeeper:
        servers: [%s]
      """;

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    owner.parentChart().map(this::parentChartAdvice).ifPresent(lines::add);
    flux.map(this::fluxAdvice)
        .or(this::helmAdvice)
        .or(() ->
            owner
                .gitOpsTool()
                .map(tool ->
                    "Remove the source from the manifests that %s applies, and resume it. If the source is a subchart, give its parent the address %s."
                        .formatted(tool, address())))
        .ifPresent(lines::add);
    return lines;
  }

  private String parentChartAdvice(String chart) {
    return values(chart)
        .map(values ->
            "The chart %s cannot be upgraded until you add these values:\n\n%s"
                .formatted(chart, values))
        .orElse(
            "The chart %s cannot be upgraded until you disable its ZooKeeper and, in the same upgrade, give it the address %s."
                .formatted(chart, address()));
  }

  /** When it is resumed, Flux upgrades the release, and takes over the objects of its chart. */
  private String fluxAdvice(FluxRelease resource) {
    String name = resource.namespace() + "/" + resource.name();
    return owner.parentChart().isPresent()
        ? "Change the values of the HelmRelease %s before you resume it.".formatted(name)
        : "Never resume the HelmRelease %s. Remove it from Git while it is suspended; Flux then skips the uninstall."
            .formatted(name);
  }

  private Optional<String> helmAdvice() {
    Optional<String> releaseName = owner.helmRelease();
    if (editedRecord.isEmpty()) {
      return releaseName.map(
          "Helm's record was not changed, so never uninstall the release %s."::formatted);
    }
    if (owner.parentChart().isPresent()) {
      return Optional.empty(); // the release also contains the application, so it stays
    }
    String namespace = service.getMetadata().getNamespace();
    return releaseName.map(name ->
        "You can uninstall the old release now: "
            + ShellLine.format("helm uninstall %s -n %s", name, namespace));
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

  /** Without its own ZooKeeper, Pulsar's chart gives its components no address. */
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
    return editedRecord
        .map(revision -> revision.content().at(pointer))
        .orElse(MissingNode.getInstance());
  }
}
