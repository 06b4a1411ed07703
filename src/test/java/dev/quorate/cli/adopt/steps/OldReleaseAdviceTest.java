package dev.quorate.cli.adopt.steps;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.cli.adopt.source.FluxRelease;
import dev.quorate.cli.adopt.source.HelmRelease;
import dev.quorate.cli.adopt.source.SourceOwner;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every component of a parent chart must keep the ensemble's address. */
class OldReleaseAdviceTest {

  private static String advice(String chart, String release) {
    return advice(chart, release, Optional.empty());
  }

  private static String advice(String chart, String release, Optional<FluxRelease> flux) {
    return String.join(
        "\n",
        new OldReleaseAdvice(
                new SourceOwner(Optional.of("app"), Optional.of(chart), Optional.empty()),
                flux,
                Optional.of(new HelmRelease(new Secret(), Yaml.parse(ObjectNode.class, release))),
                Yaml.parse(Service.class, "metadata: {name: old, namespace: ns}"),
                2182)
            .lines());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pulsar | {config: {metadataPrefix: /p}}                        | /broker/configData/metadataStoreUrl             | zk:old:2182/p
          pulsar | {config: {}}                                          | /bookkeeper/configData/metadataServiceUri       | zk+hierarchical://old:2182/ledgers
          pulsar | {config: {}}                                          | /autorecovery/configData/metadataServiceUri     | zk+hierarchical://old:2182/ledgers
          pinot  | {config: {}}                                          | /zookeeper/urlOverride                          | old:2182
          signoz | {config: {}}                                          | /clickhouse/externalZookeeper/servers/0/host    | old
          solr   | {chart: {values: {externalZookeeper: {servers: []}}}} | /externalZookeeper/servers/0                    | old:2182
          other  | {chart: {values: {externalZookeeper: {port: 2181}}}}  | /externalZookeeper/port                         | 2182
          """)
  void valuesOfTheParentChartHaveTheAddress(
      String chart, String release, String pointer, String expected) {
    var values = Yaml.parse(JsonNode.class, advice(chart, release).replaceFirst(".*\n", ""));

    assertThat(values.at(pointer).asText()).isEqualTo(expected);
  }

  @Test
  void onlyAReleaseWithoutAnApplicationMayBeUninstalled() {
    assertThat(advice("zookeeper", "config: {}")).contains("helm uninstall app -n ns");
    assertThat(advice("druid", "config: {}")).contains("old:2182").doesNotContain("uninstall");
  }

  @Test
  void fluxIsNeverResumedWithTheOldValues() {
    var flux = Optional.of(new FluxRelease("flux-system", "app"));

    assertThat(advice("zookeeper", "config: {}", flux))
        .contains("Never resume the HelmRelease flux-system/app")
        .doesNotContain("helm uninstall");
    assertThat(advice("pinot", "config: {}", flux)).contains("urlOverride", "before you resume it");
  }
}
