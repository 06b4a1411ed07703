package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.adopt.source.PravegaResource;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.SourceKind;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the {@code adopt} commands treat the resource of pravega's operator. */
@Tag("slow")
class AdoptPravegaCommandsTest {
  @AutoClose private ApiServerFixture served;
  private KubernetesClient client;
  private CliRunner cli;

  @BeforeEach
  void startApiServer(@TempDir Path folder) throws IOException {
    served = new ApiServerFixture().withCrds();
    client = served.client();
    cli = CliRunner.using(served.kubeconfig(folder), Clock.systemUTC(), new FakeServers(served));
  }

  /** Creates a cluster that has taken over a Pravega resource, and has restarted one member. */
  private Path createServedPravegaResource(Path folder, UnaryOperator<String> editSource)
      throws IOException {
    var kind = SourceKind.PRAVEGA;
    client.resource(kind.manifest("pravega-definition", "default", "solr")).create();
    client
        .genericKubernetesResources(PravegaResource.KIND)
        .inNamespace("default")
        .resource(
            Yaml.parse(
                GenericKubernetesResource.class,
                kind.manifest("pravega-resource", "default", "solr")))
        .create();
    client
        .resource(Manifests.ensemble("solr", 3, "adopt: {from: PravegaResource}"))
        .inNamespace("default")
        .create();
    client
        .resource(
            Yaml.parse(
                Pod.class,
                "{metadata: {name: solr-0, namespace: default, annotations: {%s: a}}, spec: {containers: [{name: a, image: a}]}}",
                Labels.REVISION))
        .create();
    return Files.writeString(
        folder.resolve("old.yaml"),
        editSource.apply(
            kind.manifests("default", "solr").replace(", @OWNER@", "").replace("@UID@", "1")));
  }

  private Map<String, String> pravegaAnnotations() {
    return client
        .genericKubernetesResources(PravegaResource.KIND)
        .inNamespace("default")
        .withName("solr")
        .require()
        .getMetadata()
        .getAnnotations();
  }

  /** Otherwise the operator would recreate the ZookeeperCluster that the rollback deletes. */
  @Test
  void rollbackFirstTellsTheOperatorToIgnoreThePravegaResource(@TempDir Path folder)
      throws IOException {
    var source = createServedPravegaResource(folder, UnaryOperator.identity());

    var output =
        cli.run("adopt", "rollback", "solr", "--from-file", source.toString(), "--timeout", "0s");

    assertThat(output.out()).containsSubsequence(Labels.IGNORE, "Pause the operator");
    assertThat(pravegaAnnotations()).containsEntry(Labels.IGNORE, "true");
  }

  @Test
  void rollbackToPravegaIsRefusedWithoutVolumes(@TempDir Path folder) throws IOException {
    var source =
        createServedPravegaResource(
            folder, yaml -> yaml.replaceFirst("(?s)volumeClaimTemplates:.*?(?=template:)", ""));

    var output =
        cli.run("adopt", "rollback", "solr", "--from-file", source.toString(), "--timeout", "0s");

    assertThat(output.err()).contains("Nothing was changed", "no persistent volumes");
    assertThat(pravegaAnnotations()).doesNotContainKey(Labels.IGNORE);
  }

  /** With a stale cache, Adobe's operator deletes the PVCs although they have lost its label. */
  @Test
  void pravegaResourceRetainsItsVolumesWhenItIsDeleted() {
    var kind = SourceKind.PRAVEGA;
    client.resource(kind.manifest("pravega-definition", "default", "adobe")).create();
    var resources = client.genericKubernetesResources(PravegaResource.KIND).inNamespace("default");
    resources
        .resource(
            Yaml.parse(
                GenericKubernetesResource.class,
                kind.manifest("pravega-resource", "default", "adobe")
                    .replace("cleanUpZookeeperPVC", "cleanUpZookeeperPVC, example.com/stays")))
        .create();
    client
        .resourceList(
            kind.manifests("default", "adobe").replace(", @OWNER@", "").replace("@UID@", "1"))
        .inNamespace("default")
        .create();
    client
        .resource(Manifests.ensemble("adobe", 3, "adopt: {from: PravegaOperator}"))
        .inNamespace("default")
        .create();

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(cli.run("adopt", "start", "adobe", "--timeout", "0s").exitCode()).isOne();
    }

    var deleted = resources.withName("adobe").require();
    assertThat(deleted.isMarkedForDeletion()).isTrue();
    assertThat(deleted.getFinalizers()).doesNotContain("cleanUpZookeeperPVC");
    assertThat(deleted.<String>get("spec", "persistence", "reclaimPolicy")).isEqualTo("Retain");
    assertThat(
            client
                .apps()
                .statefulSets()
                .inNamespace("default")
                .withName("adobe")
                .require()
                .getMetadata()
                .getAnnotations())
        .hasEntrySatisfying(
            "zookeeper.quorate.dev/previous-owner", saved -> assertThat(saved).contains("Delete"));
  }
}
