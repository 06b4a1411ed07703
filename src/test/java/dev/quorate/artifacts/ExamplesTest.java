package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.Reason;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies each example to an API server, together with all objects that the operator would create
 * for it.
 */
class ExamplesTest {
  private static final Path EXAMPLES = Path.of("deploy/examples");
  private static final Path CRD = Path.of("crds/zookeeperclusters.zookeeper.quorate.dev.yaml");

  private static ApiServer server;
  private static KubernetesClient client;

  @BeforeAll
  static void start() throws IOException {
    server = ApiServer.start();
    client = server.client();
    client.load(Files.newInputStream(CRD)).serverSideApply();
  }

  @AfterAll
  static void stop() {
    client.close();
    server.close();
  }

  static Stream<String> folders() throws IOException {
    try (var files = Files.list(EXAMPLES)) {
      return files
          .filter(Files::isDirectory)
          .map(f -> f.getFileName().toString())
          .sorted()
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("folders")
  void exampleIsValidAndItsDesiredObjectsAreAccepted(String folder) throws IOException {
    var stored = apply(Files.readString(EXAMPLES.resolve(folder).resolve("cluster.yaml")));

    var valid = assertValid(stored);

    assertThat(valid.warnings())
        .extracting(SpecWarning::reason)
        .isEqualTo(folder.equals("development") ? List.of(Reason.EPHEMERAL_STORAGE) : List.of());
    var ensemble = valid.ensemble();
    var desired =
        Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath());
    for (HasMetadata object : desired.inApplyOrder()) {
      client.resource(object).fieldManager("quorate").serverSideApply();
    }
    PodSecurity.assertRestricted(desired.voters().getSpec().getTemplate().getSpec());
  }

  @Test
  void readmeListsEveryExample() throws IOException {
    var lines = Files.readAllLines(EXAMPLES.resolve("README.md"));

    assertThat(
            lines.stream()
                .filter(l -> l.startsWith("| `"))
                .map(l -> l.substring(3, l.indexOf('`', 3))))
        .containsExactlyInAnyOrderElementsOf(folders().toList());
  }

  /**
   * Uses strict validation, so that a field that the CRD does not have is rejected instead of
   * dropped.
   */
  private static ZookeeperCluster apply(String yaml) {
    client
        .resource(yaml)
        .inNamespace("default")
        .fieldValidation(FieldValidateable.Validation.STRICT)
        .serverSideApply();
    var written = Serialization.unmarshal(yaml, ZookeeperCluster.class);
    return client.resource(written).inNamespace("default").get();
  }

  private static ValidationResult.Valid assertValid(ZookeeperCluster cluster) {
    var validationResult =
        new EnsembleValidator(ValidationTables.fromClasspath())
            .validate(cluster, new ValidationContext(OperatorDefaults.builtIn(), Optional.empty()));
    assertThat(validationResult).isInstanceOf(ValidationResult.Valid.class);
    return (ValidationResult.Valid) validationResult;
  }
}
