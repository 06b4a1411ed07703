package dev.quorate.api.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.testing.GoldenFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the CRD files that users apply match the CRDs generated from the code. */
class CrdFilesTest {
  private static final String HEADER =
      """
      # Generated from dev.quorate.api and the tables of dev.quorate.validation. To refresh it:
      # ./mvnw -q test -Dtest=CrdFilesTest -Dquorate.refresh=true -Dcheckstyle.skip
      """;

  private static final String SIZE_ADVICE =
      "size in bytes; \"CRD size budget\" in CONTRIBUTING.md explains how to reduce it";

  static Stream<ObjectNode> definitions() {
    return Stream.of(
            QuorateCrdGenerator.zookeeperClusters(ValidationTables.fromClasspath()),
            QuorateCrdGenerator.zookeeperUsers(),
            QuorateCrdGenerator.zookeeperZnodes(),
            QuorateCrdGenerator.zookeeperBackups(),
            QuorateCrdGenerator.zookeeperBackupSchedules(),
            QuorateCrdGenerator.zookeeperRestores())
        .map(ServedVersions::addServedVersions)
        .map(PruneProtection::addTo);
  }

  @ParameterizedTest
  @MethodSource("definitions")
  void committedCrdFileMatchesTheGeneratedOne(ObjectNode crd) throws IOException {
    GoldenFile.at("crds/%s.yaml".formatted(crd.at("/metadata/name").asText()))
        .assertUpToDate(HEADER + CrdYamlWriter.write(crd), getClass());
  }

  /**
   * Client-side apply stores a copy in an annotation, and all annotations together are limited to
   * 256 KiB. The margin is for the labels and annotations of Helm, Argo CD and other tools.
   */
  @ParameterizedTest
  @MethodSource("definitions")
  void crdFitsIntoTheLastAppliedAnnotation(ObjectNode crd) {
    assertThat(compactSize(crd)).as(SIZE_ADVICE).isLessThan((256 - 4) * 1024);
  }

  /** The space up to the limit is reserved for new fields. Do not spend it on more rules. */
  @Test
  void clusterCrdLeavesSpaceForNewFields() {
    var crd =
        ServedVersions.addServedVersions(
            QuorateCrdGenerator.zookeeperClusters(ValidationTables.fromClasspath()));

    assertThat(compactSize(crd)).as(SIZE_ADVICE).isLessThanOrEqualTo(178_000);
  }

  private static int compactSize(ObjectNode crd) {
    // Go serializes these characters as six-character escapes.
    return crd.toString().replaceAll("[<>&]", "escape").getBytes(StandardCharsets.UTF_8).length;
  }

  /**
   * There is no conversion between versions, so a field missing from one version would be lost when
   * a client writes with that version.
   */
  @ParameterizedTest
  @MethodSource("definitions")
  void allServedVersionsHaveTheSameSchema(ObjectNode crd) {
    var versions = crd.at("/spec/versions");
    assertThat(versions)
        .extracting(version -> version.path("name").asText() + " " + version.path("storage"))
        .containsExactly("v1beta1 true", "v1alpha1 false");
    assertThat(versions)
        .extracting(v -> v.path("deprecated").asBoolean())
        .containsExactly(false, true);

    for (JsonNode version : versions) {
      ((ObjectNode) version).remove(List.of("name", "storage", "deprecated"));
    }
    assertThat(withoutDescriptions(versions.get(1)))
        .isEqualTo(withoutDescriptions(versions.get(0)));
  }

  private static String withoutDescriptions(JsonNode version) {
    return version
        .toString()
        .replaceAll("\"description\":\"(?:[^\"\\\\]++|\\\\.)*+\",?", "")
        .replace(",}", "}");
  }

  /**
   * Terraform treats every object with declared fields as closed, and silently drops the others.
   */
  @ParameterizedTest
  @MethodSource("definitions")
  void everyObjectDeclaresAllItsFieldsOrNone(ObjectNode crd) {
    assertThat(findPartlyDeclared("", crd.at("/spec/versions/0/schema/openAPIV3Schema"))).isEmpty();
  }

  private static Stream<String> findPartlyDeclared(String path, JsonNode schema) {
    boolean isOpen =
        schema.has("x-kubernetes-preserve-unknown-fields") || schema.has("additionalProperties");
    return Stream.concat(
        isOpen && schema.has("properties") ? Stream.of(path) : Stream.empty(),
        schema
            .propertyStream()
            .flatMap(child -> findPartlyDeclared(path + "/" + child.getKey(), child.getValue())));
  }

  /**
   * Flux and Helm 4 would count a new resource as ready until the operator has written a status.
   */
  @ParameterizedTest
  @MethodSource("definitions")
  void newResourceHasAStatusThatIsOutdatedAndThatTheOperatorIgnores(ObjectNode crd)
      throws ClassNotFoundException {
    var placeholder = crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/status/default");
    var type =
        Class.forName("dev.quorate.api.%sStatus".formatted(crd.at("/spec/names/kind").asText()));

    assertThat(placeholder.path("observedGeneration").asLong()).isNegative();
    assertThat(new ObjectMapper().convertValue(placeholder, type)).isNull();
  }

  /** Kustomize applies only the listed files. */
  @Test
  void kustomizationListsEveryCrdFile() throws IOException {
    var kustomization = Files.readString(Path.of("crds/Kustomization"));
    assertThat(definitions().map(generated -> generated.at("/metadata/name").asText()))
        .allSatisfy(name -> assertThat(kustomization).contains("  - %s.yaml\n".formatted(name)));
  }
}
