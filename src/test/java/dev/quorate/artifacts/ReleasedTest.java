package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests compatibility with previous releases, as far as that is possible without an API server. */
class ReleasedTest {
  private static final String RELEASES = "dev.quorate.artifacts.Released#all";
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  @Test
  void everyPublishedReleaseHasTestData() throws IOException {
    var published =
        Files.readAllLines(Path.of("CHANGELOG.md")).stream()
            .filter(line -> line.matches("## \\d.*"))
            .map(line -> line.split("[ ,]", -1)[1])
            .skip(1) // the release that is being prepared
            .toList();

    assertThat(Released.all())
        .extracting(Released::name)
        .as("dev/release.d/save-upgrade-fixtures adds one")
        .contains("2eb4b0b", "18306843", "be8d4141", "770235a0", "7dd3a165", "2f3ffc8a", "a7a6ac8b")
        .contains("13c0a85f")
        .containsAll(published);
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void storedResourcesDeserializeWithoutLoss(Released release) throws Exception {
    assertThat(release.stored()).isNotEmpty();
    for (ObjectNode stored : release.stored()) {
      var type = Class.forName("dev.quorate.api." + stored.path("kind").asText());
      // The API server returns a stored object in the version that the client requests.
      stored.put("apiVersion", "zookeeper.quorate.dev/v1beta1");
      var again = JSON.convertValue(JSON.unmarshal(stored.toString(), type), JsonNode.class);

      assertThat(values(again)).containsAllEntriesOf(values(stored));
    }
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void releasedEnsemblesPassValidation(Released release) throws IOException {
    var validator = new EnsembleValidator(ValidationTables.fromClasspath());
    var context = new ValidationContext(OperatorDefaults.builtIn(), Optional.empty());

    assertThat(Stream.concat(release.stored().stream(), release.examples().stream()))
        .filteredOn(resource -> resource.path("kind").asText().equals("ZookeeperCluster"))
        .isNotEmpty()
        .allSatisfy(resource -> {
          resource
              .withObject("/metadata")
              .put("namespace", "ns")
              .put("uid", "u")
              .put("generation", 1);
          var cluster = JSON.unmarshal(resource.toString(), ZookeeperCluster.class);
          assertThat(validator.validate(cluster, context))
              .isInstanceOf(ValidationResult.Valid.class);
        });
  }

  /** The API server would prune a removed field from every object that has it. */
  @ParameterizedTest
  @MethodSource(RELEASES)
  void everyReleasedCrdFieldStillExists(Released release) throws IOException {
    var crds =
        Stream.of(release.manifests().split("(?m)^---$"))
            .map(document -> JSON.unmarshal(document, JsonNode.class))
            .filter(object -> object.path("kind").asText().equals("CustomResourceDefinition"))
            .toList();
    assertThat(crds).isNotEmpty();
    for (JsonNode released : crds) {
      var file = Path.of("crds", released.at("/metadata/name").asText() + ".yaml");
      for (JsonNode version :
          JSON.unmarshal(Files.readString(file), JsonNode.class).at("/spec/versions")) {
        assertKept(
            file + " " + version.path("name").asText() + " ",
            released.at("/spec/versions/0/schema/openAPIV3Schema"),
            version.at("/schema/openAPIV3Schema"));
      }
    }
  }

  private static void assertKept(String path, JsonNode released, JsonNode current) {
    assertThat(current.isObject()).as(path).isTrue();
    boolean open = current.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    for (var field : released.path("properties").properties()) {
      var same = current.path("properties").path(field.getKey());
      if (same.isObject() || !open) {
        assertKept(path + "." + field.getKey(), field.getValue(), same);
      }
    }
    if (released.has("items")) {
      assertKept(path + "[]", released.get("items"), current.path("items"));
    }
  }

  private static Map<String, String> values(JsonNode resource) {
    var values = new TreeMap<String, String>();
    collect("", resource, values);
    return values;
  }

  private static void collect(String path, JsonNode node, Map<String, String> values) {
    if (node.isValueNode()) {
      values.put(path, node.asText());
    }
    node.properties()
        .forEach(field -> collect(path + "." + field.getKey(), field.getValue(), values));
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      collect(path + "[" + i + "]", node.get(i), values);
    }
  }
}
