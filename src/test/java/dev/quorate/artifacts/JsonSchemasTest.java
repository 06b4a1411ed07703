package dev.quorate.artifacts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.testing.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the JSON schemas for editors and kubeconform match the CRDs. */
class JsonSchemasTest {

  static List<Path> crds() throws IOException {
    try (var files = Files.list(Path.of("crds"))) {
      return files.filter(file -> file.toString().endsWith(".zookeeper.quorate.dev.yaml")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("crds")
  void committedSchemaMatchesTheCrd(Path file) throws IOException {
    JsonNode crd = new YAMLMapper().readTree(file.toFile());
    var json =
        new ObjectMapper()
            .writerWithDefaultPrettyPrinter()
            .writeValueAsString(PlainJsonSchema.ofResource(crd));

    GoldenFile.at("crds/schemas/%s.json".formatted(crd.at("/spec/names/singular").asText()))
        .assertUpToDate(json + "\n", getClass());
  }
}
