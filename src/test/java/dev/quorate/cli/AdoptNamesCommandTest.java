package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code adopt redirect} with a source StatefulSet {@code old} whose last pod has been
 * stopped.
 */
class AdoptNamesCommandTest {
  private static final String OBJECTS =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperCluster
      metadata: {name: zk}
      spec:
        storage: {data: {size: 1Gi}}
        firstServerId: 11
        migrateFrom:
          servers:
            - server.1=old-0.old-headless.default.svc.cluster.local:2888:3888
            - server.2=old-1.old-headless.default.svc.cluster.local:2888:3888
            - server.3=old-2.old-headless.default.svc.cluster.local:2888:3888
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: old}
      spec:
        replicas: 2
        serviceName: old-headless
        selector: {matchLabels: {app: old}}
        template: {metadata: {labels: {app: old}}, spec: {containers: [{name: zookeeper, image: zookeeper}]}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: old}
      spec: {selector: {app: old}, ports: [{port: 2181}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: zk-client}
      spec: {ports: [{port: 2181}]}
      """;

  @AutoClose private ApiServerFixture served;
  private KubernetesClient client;

  @BeforeEach
  void createObjects() throws IOException {
    served = new ApiServerFixture().withCrds();
    client = served.client();
    client.resourceList(OBJECTS).inNamespace("default").create();
  }

  private void setMemberReadiness(String status) {
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .withName("zk-0")
            .withNamespace("default")
            .withLabels(Labels.roleSelector("zk", Role.VOTER))
            .endMetadata()
            .withNewSpec()
            .addNewContainer()
            .withName("zookeeper")
            .withImage("zookeeper")
            .endContainer()
            .endSpec()
            .build();
    var live = client.resource(pod).serverSideApply();
    live.setStatus(
        new PodStatusBuilder()
            .addNewCondition()
            .withType("Ready")
            .withStatus(status)
            .endCondition()
            .build());
    client.resource(live).updateStatus();
  }

  private Map<String, String> sourceServiceSelector() {
    return client.services().inNamespace("default").withName("old").get().getSpec().getSelector();
  }

  private List<String> redirectedPodNames() {
    return client
        .discovery()
        .v1()
        .endpointSlices()
        .inNamespace("default")
        .list()
        .getItems()
        .stream()
        .flatMap(slice -> slice.getEndpoints().stream())
        .map(Endpoint::getHostname)
        .toList();
  }

  @Test
  void namesAreRedirectedOnceAMemberHasServedEvenDuringAnElectionAndCanBeRestored(
      @TempDir Path folder) throws IOException {
    var cliRunner = CliRunner.using(served.kubeconfig(folder));
    setMemberReadiness("False");
    assertThat(cliRunner.run("adopt", "redirect", "old", "--to", "zk").err())
        .contains("no member of default/zk is ready yet");
    assertThat(sourceServiceSelector()).isEqualTo(Map.of("app", "old"));

    setMemberReadiness("True");
    assertThat(cliRunner.run("adopt", "redirect", "old", "--to", "zk").exitCode()).isZero();
    assertThat(sourceServiceSelector()).isEqualTo(Labels.roleSelector("zk", Role.VOTER));
    assertThat(redirectedPodNames()).containsExactly("old-2");

    setMemberReadiness("False");
    client
        .apps()
        .statefulSets()
        .inNamespace("default")
        .withName("old")
        .edit(set -> set.edit().editSpec().withReplicas(1).endSpec().build());
    assertThat(cliRunner.run("adopt", "redirect", "old", "--to", "zk").exitCode()).isZero();
    assertThat(redirectedPodNames()).containsExactly("old-1", "old-2");

    assertThat(cliRunner.run("adopt", "redirect", "old", "--undo").exitCode()).isZero();
    assertThat(sourceServiceSelector()).isEqualTo(Map.of("app", "old"));
    assertThat(redirectedPodNames()).isEmpty();
  }

  @Test
  void backIsAnAliasOfUndo(@TempDir Path folder) throws IOException {
    var cliRunner = CliRunner.using(served.kubeconfig(folder));
    setMemberReadiness("True");

    assertThat(cliRunner.run("adopt", "redirect", "old", "--to", "zk").exitCode()).isZero();
    assertThat(sourceServiceSelector()).isEqualTo(Labels.roleSelector("zk", Role.VOTER));

    assertThat(cliRunner.run("adopt", "redirect", "old", "--back").exitCode()).isZero();
    assertThat(sourceServiceSelector()).isEqualTo(Map.of("app", "old"));
  }
}
