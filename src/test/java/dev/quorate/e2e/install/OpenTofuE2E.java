package dev.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.e2e.Command;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.testing.CodeBlock;
import dev.quorate.testing.GoPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real OpenTofu applies every example, and a resource of every kind, with {@code
 * kubernetes_manifest}. The operator writes their status, and a quota keeps their pods from
 * running.
 */
@Tag("opentofu")
class OpenTofuE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-opentofu";
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final Path RESOURCES = Path.of("src/test/resources/opentofu");

  private final Path opentofu = GoPrograms.ensureBuilt("neighbour", "opentofu");
  private final List<ObjectNode> manifests = new ArrayList<>();
  private Path folder;

  @BeforeAll
  void install(@TempDir Path module) throws IOException {
    folder = module;
    setUpInNamespace(NAMESPACE);
    kubectl("create", "quota", "no-members", "--hard=pods=0,persistentvolumeclaims=0");
    for (var file : List.of("provider.tf", "all.tf")) {
      Files.copy(RESOURCES.resolve(file), folder.resolve(file));
    }
    tofu("init", "-plugin-dir=" + opentofu.resolve("plugins"));
    try (var files = Files.walk(Path.of("deploy/examples"))) {
      for (var example : files.filter(file -> file.endsWith("cluster.yaml")).toList()) {
        add(example, example.getParent().getFileName().toString());
      }
    }
    add(RESOURCES.resolve("open-objects.yaml"), "open-objects");
  }

  private void add(Path file, String name) throws IOException {
    for (var manifest :
        YAML.readerFor(ObjectNode.class).<ObjectNode>readValues(file.toFile()).readAll()) {
      if (manifest.path("apiVersion").asText().startsWith("zookeeper.quorate.dev/")) {
        manifest.withObject("/metadata").put("namespace", NAMESPACE).put("name", name);
        manifests.add(manifest);
      }
    }
  }

  @Test
  @Order(1)
  void storedSpecEqualsTheManifestAndTheSecondPlanIsEmpty() throws IOException {
    assertThat(applyAndCompare())
        .contains("%d added, 0 changed, 0 destroyed".formatted(manifests.size()));
  }

  /** A replacement would delete the ensemble. */
  @Test
  @Order(2)
  void keysAreAddedAndRemovedInPlace() throws IOException {
    var spec =
        manifests.stream()
            .filter(m -> m.at("/spec/config").has("audit.enable"))
            .findFirst()
            .orElseThrow()
            .withObject("/spec");
    spec.withObject("/config").put("maxClientCnxns", 100).remove("audit.enable");
    spec.withObject("/pod/resources/limits").put("cpu", "1500m");
    spec.withObject("/pod/template/spec").put("dnsPolicy", "ClusterFirst").remove("initContainers");

    assertThat(applyAndCompare()).contains("0 added, 1 changed, 0 destroyed");
  }

  @Test
  @Order(3)
  void exampleInTheManualWaitsForTheEnsemble() throws IOException {
    tofu("destroy", "-auto-approve");
    kubectl("delete", "quota", "no-members");
    Files.delete(folder.resolve("all.tf"));
    Files.writeString(
        folder.resolve("zk.tf"),
        CodeBlock.containing(Path.of("docs/install/gitops.md"), "kubernetes_manifest"));
    Files.writeString(
        folder.resolve("zk.yaml"),
        TestEnvironment.exampleManifest("single-member")
            .replaceFirst("  name: .*", "  name: zk\n  namespace: " + NAMESPACE));

    tofu("apply", "-auto-approve");

    assertThat(zk.condition("Ready")).isEqualTo("True EnsembleReady");
  }

  private String applyAndCompare() throws IOException {
    YAML.writeValue(folder.resolve("manifests.yaml").toFile(), manifests);
    var output = tofu("apply", "-auto-approve");
    for (var manifest : manifests) {
      var name = manifest.path("kind").asText() + "/" + manifest.at("/metadata/name").asText();
      await(() ->
          assertThat(kubectl("get", name, "-o=jsonpath={.status.conditions}"))
              .as(name)
              .isNotEmpty());
      // The server adds defaults, and does the same to a manifest from kubectl.
      var copy = manifest.deepCopy();
      copy.withObject("/metadata").put("name", "copy");
      assertThat(specOf(kubectl("get", name, "-o=yaml")))
          .as(name)
          .isEqualTo(
              specOf(
                  cluster.kubectlWithInput(
                      copy.toString(), "create", "--dry-run=server", "-o=yaml", "-f", "-")));
    }
    assertThat(tofu("plan", "-detailed-exitcode")).contains("No changes.");
    return output;
  }

  private static JsonNode specOf(String yaml) throws IOException {
    return YAML.readTree(yaml).required("spec");
  }

  private String tofu(String... arguments) {
    var command =
        Stream.of(
                Stream.of(opentofu.resolve("bin/tofu").toString()),
                Stream.of(arguments),
                Stream.of("-no-color"))
            .flatMap(part -> part);
    var program = new ProcessBuilder(command.toList()).directory(folder.toFile());
    program.environment().put("KUBE_CONFIG_PATH", cluster.kubeconfig().toString());
    return Command.run(program);
  }
}
