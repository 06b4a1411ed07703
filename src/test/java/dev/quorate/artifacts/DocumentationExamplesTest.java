package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.job.JobImage;
import dev.quorate.testing.CodeBlock;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Validates every YAML block and every {@code kubectl patch zkc} command of the documentation
 * against the CRDs, the operator's validation or the Helm charts. CONTRIBUTING.md describes the
 * four kinds of YAML blocks. The patches of runbooks and quick answers must also fit the production
 * example.
 */
@Tag("slow")
class DocumentationExamplesTest {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final ObjectMapper STRICT =
      new ObjectMapper().setAnnotationIntrospector(new WithoutAnySetter());
  private static final Pattern PART = Pattern.compile("# Part of a (\\w+)\n");
  private static final Pattern VALUES = Pattern.compile("# Values for helm/([\\w-]+)\n");
  private static final Pattern OTHER_SOFTWARE = Pattern.compile("# For [^:\n]+: \\S+");
  private static final Pattern PATCH =
      Pattern.compile("kubectl patch zkc[^'`]*--type[= ]merge[^'`]*'(\\{[^']*)'");

  private static final Pattern ANY_PATCH = Pattern.compile("kubectl patch zkc[^'`]*'([^']*)'");
  private static final Path QUICK_ANSWERS = Path.of("docs/how-to/README.md");

  /** What a reader of the production example would enter for each placeholder. */
  private static final Map<String, String> PLACEHOLDERS =
      Map.of(
          "<memory>", "8Gi",
          "<bytes>", "83886080",
          "<ticks>", "60",
          "<sync-ticks>", "10",
          "<limit>", "500",
          "<size>", "200Gi",
          "<max-size>", "400Gi",
          "<version>", "3.9.5");

  /** The smallest valid spec of each kind. Parts of a resource are merged into it. */
  private static final Map<String, String> MINIMAL_SPECS =
      Map.of(
          "ZookeeperCluster", "{replicas: 3, storage: {data: {size: 10Gi}}}",
          "ZookeeperUser", "{clusterRef: {name: zk}}",
          "ZookeeperZnode", "{clusterRef: {name: zk}}",
          "ZookeeperBackup", "{clusterRef: {name: zk}}",
          "ZookeeperBackupSchedule", "{clusterRef: {name: zk}, schedule: '0 1 * * *'}");

  /** The patches of the migration guide change a resource that already names its source. */
  private static final String MIGRATION_IN_PROGRESS =
      """
      spec:
        firstServerId: 11
        migrateFrom:
          servers: ["server.1=a:2888:3888", "server.2=b:2888:3888", "server.3=c:2888:3888"]
      """;

  private static final ValidationContext OPERATOR_IN_A_POD =
      new ValidationContext(
          OperatorDefaults.builtIn().withBackupImage(new JobImage("quorate:test", List.of())),
          Optional.empty());

  @TempDir private static Path folder;
  private static ApiServer server;
  private static KubernetesClient client;

  @BeforeAll
  static void installCrds() throws IOException {
    server = ApiServer.start();
    client = server.client();
    try (var files = Files.newDirectoryStream(Path.of("crds"), "zookeeper*.yaml")) {
      for (Path crd : files) {
        client.resource(Files.readString(crd)).serverSideApply();
      }
    }
  }

  @AfterAll
  static void stop() {
    client.close();
    server.close();
  }

  static Stream<CodeBlock> yamlBlocks() {
    return DocumentationPages.all().stream()
        .flatMap(page -> CodeBlock.readAll(page).stream())
        .filter(block -> List.of("yaml", "yml").contains(block.language()));
  }

  static Stream<Named<String>> patches() throws IOException {
    var patches = Stream.<Named<String>>builder();
    for (Path page : DocumentationPages.all()) {
      PATCH
          .matcher(Files.readString(page))
          .results()
          .forEach(patch -> patches.add(Named.of(page + " " + patch.group(1), patch.group(1))));
    }
    return patches.build();
  }

  @ParameterizedTest
  @MethodSource("yamlBlocks")
  void yamlBlockIsValid(CodeBlock block) throws IOException {
    validateBlock(block.text());
  }

  @ParameterizedTest
  @MethodSource("patches")
  void patchGivesAValidResource(String patch) throws IOException {
    var cluster = minimalResource("ZookeeperCluster");
    if (patch.contains("migrateFrom")) {
      merge(cluster, YAML.readTree(MIGRATION_IN_PROGRESS));
    }
    if (patch.contains("\"log\"")) {
      merge(cluster, YAML.readTree("spec: {storage: {log: {size: 1Gi}}}"));
    }
    validateMerged(cluster, fillPlaceholders(patch));
  }

  /** Returns the patches that readers paste without reading a guide. */
  static Stream<Named<String>> pastedPatches() throws IOException {
    var patches = Stream.<Named<String>>builder();
    for (Path page : DocumentationPages.all()) {
      if (page.equals(QUICK_ANSWERS)
          || page.startsWith("docs/runbooks")
          || page.startsWith("docs/troubleshooting")) {
        ANY_PATCH
            .matcher(Files.readString(page))
            .results()
            .forEach(patch -> patches.add(Named.of(page + " " + patch.group(1), patch.group(1))));
      }
    }
    return patches.build();
  }

  @ParameterizedTest
  @MethodSource("pastedPatches")
  void pastedPatchFitsTheProductionExample(String patch) throws IOException {
    assertThat(patch)
        .as("a merge patch, because a JSON patch fails if the example lacks its path")
        .startsWith("{")
        .as("a placeholder, because a fixed number can be at or below the reader's current value")
        .doesNotContainPattern(":\\s*\"?\\d");

    validateMerged(productionExample(), fillPlaceholders(patch));
  }

  @Test
  void sizeAboveTheMaxSizeOfTheProductionExampleIsDetected() {
    assertThatThrownBy(
            () -> validateMerged(productionExample(), "spec: {storage: {data: {size: 200Gi}}}"))
        .hasMessageContaining("maxSize");
  }

  @Test
  void quickAnswersLockOutNoClient() throws IOException {
    var rows = Files.readAllLines(QUICK_ANSWERS);

    assertThat(productionExample().at("/spec/tls/clients").asText()).isEqualTo("Required");
    assertThat(rows)
        .filteredOn(row -> row.contains(":2181"))
        .filteredOn(row -> row.startsWith("|"))
        .as("the production example rejects plaintext sessions")
        .isNotEmpty()
        .allMatch(row -> row.contains(":2281"));
    assertThat(rows)
        .filteredOn(row -> row.contains("clients: Required"))
        .as("a running ensemble must accept TLS before it requires it")
        .isNotEmpty()
        .allMatch(row -> row.contains("`Accepted`"));
  }

  private static ObjectNode productionExample() throws IOException {
    return (ObjectNode) YAML.readTree(Path.of("deploy/examples/production/cluster.yaml").toFile());
  }

  private static String fillPlaceholders(String patch) {
    return Pattern.compile("<[a-z-]+>")
        .matcher(patch)
        .replaceAll(found -> PLACEHOLDERS.getOrDefault(found.group(), found.group()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spec: {replicas: 3}",
        "# Part of a ZookeeperCluster\nspec: {replica: 3}",
        "# Part of a ZookeeperCluster\nspec: {config: {quorum.auth.serverRequireSasl: true}}",
        "# Values for helm/quorate\nreplica: 3",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringdata: {a: b}"
      })
  void faultyExampleIsDetected(String text) {
    assertThatThrownBy(() -> validateBlock(text));
  }

  private static void validateBlock(String text) throws IOException {
    var part = PART.matcher(text);
    var values = VALUES.matcher(text);
    if (part.lookingAt()) {
      validateMerged(minimalResource(part.group(1)), text);
    } else if (values.lookingAt()) {
      var file = Files.writeString(Files.createTempFile(folder, "values", ".yaml"), text);
      assertThat(new Chart(values.group(1)).render("zk", "default", file)).isNotEmpty();
    } else {
      List<JsonNode> documents =
          YAML.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll();
      if (!OTHER_SOFTWARE.matcher(text).lookingAt()) {
        documents.forEach(DocumentationExamplesTest::validateManifest);
      }
    }
  }

  private static ObjectNode minimalResource(String kind) throws IOException {
    return (ObjectNode)
        YAML.readTree(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: %s
            metadata: {name: zk}
            spec: %s
            """
                .formatted(kind, MINIMAL_SPECS.get(kind)));
  }

  private static void validateMerged(ObjectNode resource, String part) throws IOException {
    merge(resource, YAML.readTree(part));
    validateManifest(resource);
  }

  /** Applies a JSON merge patch. */
  private static void merge(ObjectNode target, JsonNode patch) {
    for (var field : patch.properties()) {
      if (field.getValue().isNull()) {
        target.remove(field.getKey());
      } else if (field.getValue().isObject()) {
        merge(target.withObjectProperty(field.getKey()), field.getValue());
      } else {
        target.set(field.getKey(), field.getValue());
      }
    }
  }

  private static void validateManifest(JsonNode manifest) {
    assertThat(manifest.has("apiVersion") && manifest.has("kind"))
        .as("a block is a complete manifest, or its first line says what it is")
        .isTrue();
    if (!manifest.path("apiVersion").asText().startsWith("zookeeper.quorate.dev/")) {
      validateOtherKind(manifest);
      return;
    }
    ((ObjectNode) manifest.path("metadata")).put("namespace", "default");
    HasMetadata accepted =
        client
            .resource(manifest.toString())
            .dryRun()
            .fieldValidation(FieldValidateable.Validation.STRICT)
            .create();
    if (accepted.getKind().equals("ZookeeperCluster")) {
      var cluster = Serialization.unmarshal(Serialization.asJson(accepted), ZookeeperCluster.class);
      assertThat(
              new EnsembleValidator(ValidationTables.fromClasspath())
                  .validate(cluster, OPERATOR_IN_A_POD))
          .isInstanceOf(ValidationResult.Valid.class);
    }
  }

  /** Checks the field names of the kinds that Fabric8 has classes for. */
  private static void validateOtherKind(JsonNode manifest) {
    HasMetadata parsed = client.getKubernetesSerialization().unmarshal(manifest.toString());
    if (!(parsed instanceof GenericKubernetesResource)) {
      STRICT.convertValue(manifest, parsed.getClass());
    }
  }

  /** Hides the setter with which Fabric8's classes accept unknown fields. */
  private static final class WithoutAnySetter extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public Boolean hasAnySetter(Annotated member) {
      return false;
    }
  }
}
