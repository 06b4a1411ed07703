package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.local.api.ApiServer;
import dev.quorate.testing.Kubectl;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the chart annotations from which Artifact Hub shows the CRDs and their examples. */
@Tag("slow")
class ArtifactHubTest {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final JsonNode CHART = read(Path.of("helm/quorate/Chart.yaml"));

  @TempDir private Path home;

  private static JsonNode read(Path file) {
    try {
      return YAML.readTree(file.toFile());
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String annotation(String name) {
    return CHART.path("annotations").path("artifacthub.io/" + name).asText();
  }

  private static ArrayNode examples() throws IOException {
    return (ArrayNode) new ObjectMapper().valueToTree(YAML.readTree(annotation("crdsExamples")));
  }

  @Test
  void everyCrdIsListedWithAValidExample() throws IOException {
    var shipped =
        Kustomize.build(Path.of("crds")).stream()
            .map(HasMetadata::getMetadata)
            .map(metadata -> metadata.getName())
            .filter(name -> name.endsWith(".zookeeper.quorate.dev"))
            .toList();
    assertThat(YAML.readTree(annotation("crds")))
        .extracting(crd -> crd.path("name").asText())
        .containsExactlyInAnyOrderElementsOf(shipped);
    assertThat(StreamSupport.stream(examples().spliterator(), false))
        .extracting(example -> example.path("kind").asText())
        .hasSameSizeAs(shipped)
        .doesNotHaveDuplicates();

    try (var server = ApiServer.start()) {
      server.kubeconfig(home.resolve("kubeconfig"));
      var kubectl =
          new Kubectl(home.resolve("kubeconfig"), Map.of("KUBECACHEDIR", home.toString()));
      kubectl.runOrFail("", "apply", "-f", "crds");
      for (JsonNode example : examples()) {
        kubectl.runOrFail(example.toString(), "apply", "-f", "-");
      }
    }
  }
}
