package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.testing.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the charts' JSON schemas cover every value and reject invalid ones with a helpful
 * message.
 */
class ChartSchemaTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final ObjectMapper YAML = new YAMLMapper();
  private static final String SPEC = "/spec/versions/0/schema/openAPIV3Schema/properties/spec";

  /** The values that Helm passes to a subchart. */
  private static final Set<String> PARENT_CHART_VALUES = Set.of("global", "enabled");

  @TempDir Path folder;

  /** Helm validates the spec with the CRD's schema, before it sends anything to the API server. */
  @Test
  void clusterChartSchemaMatchesTheCrds() throws IOException {
    var file = schemaFile("zookeeper-cluster");
    var crd = YAML.readTree(Path.of("crds/zookeeperclusters.zookeeper.quorate.dev.yaml").toFile());
    var schema = (ObjectNode) JSON.readTree(file.toFile());
    var properties = (ObjectNode) schema.path("properties");
    properties.set("spec", PlainJsonSchema.ofResource(crd).at("/properties/spec"));
    properties.set("users", specsByName("zookeeperusers"));
    properties.set("znodes", specsByName("zookeeperznodes"));
    properties.set("backups", specsByName("zookeeperbackupschedules"));

    new GoldenFile(file)
        .assertUpToDate(
            JSON.writerWithDefaultPrettyPrinter().writeValueAsString(schema) + "\n", getClass());
  }

  /**
   * Returns the schema of a map from names to specs. It omits {@code clusterRef}, which the chart
   * sets itself.
   */
  private static JsonNode specsByName(String plural) throws IOException {
    var crd =
        YAML.readTree(Path.of("crds/%s.zookeeper.quorate.dev.yaml".formatted(plural)).toFile());
    var spec = (ObjectNode) PlainJsonSchema.of(crd.at(SPEC));
    ((ObjectNode) spec.path("properties")).remove("clusterRef");
    var required = spec.putArray("required");
    crd.at(SPEC + "/required")
        .forEach(field -> {
          if (!field.asText().equals("clusterRef")) {
            required.add(field);
          }
        });
    if (required.isEmpty()) {
      spec.putArray("type").add("object").add("null");
    }
    return JSON.createObjectNode().put("type", "object").set("additionalProperties", spec);
  }

  @ParameterizedTest
  @ValueSource(strings = {"quorate", "quorate-crds", "zookeeper-cluster"})
  void everyValueHasASchemaAndEverySchemaADefault(String chart) throws IOException {
    var values = YAML.readTree(Path.of("helm", chart, "values.yaml").toFile());
    var schema = JSON.readTree(schemaFile(chart).toFile());

    Set<String> mismatches = new TreeSet<>();
    collectMismatches("", schema, values, mismatches);

    assertThat(mismatches).isEmpty();
  }

  /**
   * Collects the paths that only the schema or only the values have. It does not descend into
   * free-form objects.
   */
  private static void collectMismatches(
      String path, JsonNode schema, JsonNode values, Set<String> found) {
    var properties = schema.path("properties");
    if (path.equals(".spec") || !properties.isObject()) {
      return;
    }
    assertThat(schema.path("additionalProperties")).as(path).isEqualTo(JSON.valueToTree(false));
    var names = new TreeSet<String>();
    properties.fieldNames().forEachRemaining(names::add);
    values.fieldNames().forEachRemaining(names::add);
    if (path.isEmpty()) {
      names.removeAll(PARENT_CHART_VALUES);
    }
    for (String name : names) {
      if (!properties.has(name) || !(values.has(name) || path.equals(".resources"))) {
        found.add(path + "." + name);
      } else {
        collectMismatches(path + "." + name, properties.path(name), values.path(name), found);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          quorate | replica: 3                        | additional properties 'replica' not allowed
          quorate | replicas: -1                      | /replicas': minimum: got -1, want 0
          quorate | replicas: many                    | /replicas': got string, want integer
          quorate | image: {pullPolicy: Sometimes}    | /image/pullPolicy': value must be one of 'Always', 'IfNotPresent', 'Never'
          quorate | image: {digest: 'latest'}         | /image/digest': 'latest' does not match pattern
          quorate | watch: {namespaces: [Team_A]}     | /watch/namespaces/0': 'Team_A' does not match pattern
          quorate | watch: {namespaces: team-a}       | /watch/namespaces': got string, want array
          quorate | leaderElection: {leaseDuration: 15} | /leaderElection/leaseDuration': got number, want string
          quorate | operator: {resync: soon}          | /operator/resync': 'soon' does not match pattern
          quorate | operator: {workers: 0}            | /operator/workers': minimum: got 0, want 1
          quorate | zookeeper: {images: {latest: a}}  | invalid propertyName 'latest'
          quorate | notify: {url: hooks.example.com/x} | /notify/url': 'hooks.example.com/x' does not match pattern
          quorate | notify: {url: 'https://me:x@example.com/'} | /notify/url': 'https://me:x@example.com/' does not match pattern
          quorate | notify: {types: Normal}           | /notify/types': value must be one of 'Warning', 'All'
          quorate | notify: {token: abc}              | additional properties 'token' not allowed
          quorate | test: {timeoutSeconds: 0}         | /test/timeoutSeconds': minimum: got 0, want 1
          quorate | log: {level: loud}                | /log/level': value must be one of 'error', 'warn', 'info', 'debug'
          quorate | metrics: {podMonitor: {enable: true}} | additional properties 'enable' not allowed
          quorate | dashboards: {labelValue: 1}       | /dashboards/labelValue': got number, want string
          quorate | dashboards: {label: 'a b'}        | /dashboards/label': 'a b' does not match pattern
          quorate | leaderElection: {enabled: false}  | replicas: more than one replica requires leader election
          quorate | metrics: {service: {enabled: false}, serviceMonitor: {enabled: true}} | set metrics.service.enabled=true, or use metrics.podMonitor instead
          quorate | crds: {keep: null}                | missing property 'keep'
          quorate | crds: {protection: {enabled: null}} | missing property 'enabled'
          quorate | crds: {protection: {exempt: null}} | missing property 'exempt'
          quorate-crds | keep: null                   | missing property 'keep'
          quorate-crds | protection: {enabled: null}  | missing property 'enabled'
          quorate-crds | kept: true                   | additional properties 'kept' not allowed
          zookeeper-cluster | spec: {replicas: 12}    | /spec/replicas': maximum: got 12, want 9
          zookeeper-cluster | spec: {replica: 5}      | additional properties 'replica' not allowed
          zookeeper-cluster | spec: {storage: {type: Floppy}} | /spec/storage/type': value must be one of
          zookeeper-cluster | spec: {config: {tickTime: 20}} | /spec/config/tickTime': minimum: got 20, want 100
          zookeeper-cluster | spec: {pod: {terminationGracePeriodSeconds: 1}} | minimum: got 1, want 10
          zookeeper-cluster | nameOverride: Not_A_Name | /nameOverride': 'Not_A_Name' does not match pattern
          zookeeper-cluster | test: {timeoutSeconds: 0} | /test/timeoutSeconds': minimum: got 0, want 1
          """)
  void invalidValueIsRejectedWithItsName(String chart, String values, String expectedMessage)
      throws IOException {
    var file = Files.writeString(folder.resolve("values.yaml"), values);

    assertThatThrownBy(() -> new Chart(chart).render("zk", "team-a", file))
        .hasMessageContaining(expectedMessage);
  }

  private static Path schemaFile(String chart) {
    return Path.of("helm", chart, "values.schema.json");
  }
}
