package dev.quorate.artefacts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.ShippedTables;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.validation.Circumstances;
import dev.quorate.validation.EnsembleValidator;
import dev.quorate.validation.Validated;
import dev.quorate.validation.subject.OperatorDefaults;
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

/** What a release has promised holds today, as far as that shows without a server. */
class ReleasedTest {
  private static final String RELEASES = "dev.quorate.artefacts.Released#all";
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  @Test
  void everyPublishedReleaseIsKept() throws IOException {
    var published =
        Files.readAllLines(Path.of("CHANGELOG.md")).stream()
            .filter(line -> line.matches("## \\d.*"))
            .map(line -> line.split("[ ,]", -1)[1])
            .skip(1) // the one that is being made
            .toList();

    assertThat(Released.all())
        .extracting(Released::name)
        .as("dev/release.d/keep adds one")
        .contains("2eb4b0b", "18306843", "be8d4141")
        .containsAll(published);
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void whatItStoredOpensWhole(Released release) throws Exception {
    assertThat(release.stored()).isNotEmpty();
    for (ObjectNode stored : release.stored()) {
      var type = Class.forName("dev.quorate.api." + stored.path("kind").asText());
      var again = JSON.convertValue(JSON.unmarshal(stored.toString(), type), JsonNode.class);

      assertThat(values(again)).containsAllEntriesOf(values(stored));
    }
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void itsEnsemblesAreAccepted(Released release) throws IOException {
    var validator = new EnsembleValidator(ShippedTables.read());
    var circumstances = new Circumstances(OperatorDefaults.shipped(), Optional.empty());

    assertThat(Stream.concat(release.stored().stream(), release.examples().stream()))
        .filteredOn(resource -> resource.path("kind").asText().equals("ZookeeperCluster"))
        .hasSizeGreaterThan(1)
        .allSatisfy(resource -> {
          resource
              .withObject("/metadata")
              .put("namespace", "ns")
              .put("uid", "u")
              .put("generation", 1);
          var cluster = JSON.unmarshal(resource.toString(), ZookeeperCluster.class);
          assertThat(validator.validate(cluster, circumstances))
              .isInstanceOf(Validated.Accepted.class);
        });
  }

  /** A field that is gone from a version would be dropped from every object that has it. */
  @ParameterizedTest
  @MethodSource(RELEASES)
  void everyFieldOfItsDefinitionsLivesOn(Released release) throws IOException {
    var definitions =
        Stream.of(release.manifests().split("(?m)^---$"))
            .map(document -> JSON.unmarshal(document, JsonNode.class))
            .filter(object -> object.path("kind").asText().equals("CustomResourceDefinition"))
            .toList();
    assertThat(definitions).isNotEmpty();
    for (JsonNode then : definitions) {
      var file = Path.of("crds", then.at("/metadata/name").asText() + ".yaml");
      for (JsonNode version :
          JSON.unmarshal(Files.readString(file), JsonNode.class).at("/spec/versions")) {
        assertKept(
            file + " " + version.path("name").asText() + " ",
            then.at("/spec/versions/0/schema/openAPIV3Schema"),
            version.at("/schema/openAPIV3Schema"));
      }
    }
  }

  private static void assertKept(String path, JsonNode then, JsonNode now) {
    assertThat(now.isObject()).as(path).isTrue();
    boolean open = now.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    for (var field : then.path("properties").properties()) {
      var same = now.path("properties").path(field.getKey());
      if (same.isObject() || !open) {
        assertKept(path + "." + field.getKey(), field.getValue(), same);
      }
    }
    if (then.has("items")) {
      assertKept(path + "[]", then.get("items"), now.path("items"));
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
