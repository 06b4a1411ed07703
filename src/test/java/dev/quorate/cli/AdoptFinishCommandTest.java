package dev.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.adopt.source.HelmRelease;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code adopt finish} for an adopted ensemble that Helm or Flux has installed. */
@Tag("slow")
class AdoptFinishCommandTest {
  private static final String OBJECTS =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperCluster
      metadata: {name: zk}
      spec: {storage: {data: {size: 1Gi}}, adopt: {from: StatefulSet}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: zk, labels: {app.kubernetes.io/managed-by: quorate}}
      spec:
        selector: {matchLabels: {app: zk}}
        template: {metadata: {labels: {app: zk}}, spec: {containers: [{name: zookeeper, image: zookeeper}]}}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: zk-headless
        annotations: {meta.helm.sh/release-name: old, meta.helm.sh/release-namespace: default}
      spec: {clusterIP: None, selector: {app: zk}, ports: [{port: 2181}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: zk-0-external}
      spec: {type: NodePort, selector: {app: zk, statefulset.kubernetes.io/pod-name: zk-0}, ports: [{port: 2181}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: exporter}
      spec: {selector: {app: exporter}, ports: [{port: 9141}]}
      """;

  private static final String FLUX_CRD =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: helmreleases.helm.toolkit.fluxcd.io}
      spec:
        group: helm.toolkit.fluxcd.io
        scope: Namespaced
        names: {kind: HelmRelease, plural: helmreleases}
        versions:
          - {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
      """;

  @AutoClose private ApiServerFixture served;
  private KubernetesClient client;
  private CliRunner cli;

  @BeforeEach
  void createAdoptedEnsemble(@TempDir Path folder) throws IOException {
    served = new ApiServerFixture().withCrds();
    client = served.client();
    client.resourceList(OBJECTS).inNamespace("default").create();
    var cluster =
        client.resources(ZookeeperCluster.class).inNamespace("default").withName("zk").require();
    cluster.setStatus(
        Yaml.parse(
            ZookeeperClusterStatus.class,
            "{observedGeneration: 1, conditions: [{type: Ready, status: 'True', reason: EnsembleReady, message: text, lastTransitionTime: '2026-01-01T00:00:00Z'}]}"));
    client.resource(cluster).updateStatus();
    cli = CliRunner.using(served.kubeconfig(folder));
  }

  private Service service() {
    return client.services().inNamespace("default").withName("zk-headless").require();
  }

  private void storeRecord(String namespace) throws IOException {
    String manifest =
        Stream.of(
                "StatefulSet zk",
                "Service zk-headless",
                "Service zk-0-external",
                "Service exporter")
            .map(
                object -> object.replaceFirst("(.*) (.*)", "---\nkind: $1\nmetadata: {name: $2}\n"))
            .collect(Collectors.joining());
    var release = JsonNodeFactory.instance.objectNode();
    release.put("namespace", "default").put("manifest", manifest);
    release.putObject("chart").putObject("metadata").put("name", "zookeeper");
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(release.toString().getBytes(UTF_8));
    }
    var base64 = Base64.getEncoder();
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("sh.helm.release.v1.old.v1")
                .withLabels(Map.of("owner", "helm", "name", "old"))
                .endMetadata()
                .addToData("release", base64.encodeToString(base64.encode(bytes.toByteArray())))
                .build())
        .create();
  }

  private void installWithFlux(String spec) {
    client.resource(FLUX_CRD).create();
    Stream.of("flux-system", "records")
        .forEach(name ->
            client
                .resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(name))
                .create());
    client
        .resource(
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: old, namespace: flux-system}\nspec: "
                + spec)
        .create();
    var labels =
        Map.of(
            "helm.toolkit.fluxcd.io/name",
            "old",
            "helm.toolkit.fluxcd.io/namespace",
            "flux-system");
    client.resource(service()).accept(live -> live.getMetadata().setLabels(labels));
  }

  @Test
  void uninstallNoLongerDeletesAServiceThatReachesMembers() throws IOException {
    storeRecord("default");
    var installed = service();

    var output = cli.run("adopt", "finish", "zk");

    assertThat(output.out())
        .containsSubsequence(
            "deletes: Service exporter\n", "Detach Service zk-0-external", "helm uninstall old");
    assertThat(HelmRelease.revisionsOf(client, installed).getFirst().deletedByUninstall(List.of()))
        .containsExactly("Service exporter");
  }

  @Test
  void missingRecordStopsTheCommandUntilTheUserConfirms() {
    var before = service();

    var output = cli.run("adopt", "finish", "zk");

    assertThat(output.exitCode()).isOne();
    assertThat(output.err()).contains("Nothing was changed", "--without-helm-record");
    assertThat(service()).isEqualTo(before);
    assertThat(cli.run("adopt", "finish", "zk", "--without-helm-record").out())
        .contains("never uninstall the release old");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{suspend: true, targetNamespace: default} | flux-system",
        "{suspend: true, targetNamespace: default, storageNamespace: records} | records"
      })
  void recordIsFoundWhereFluxStoresIt(String spec, String namespace) throws IOException {
    installWithFlux(spec);
    storeRecord(namespace);

    assertThat(cli.run("adopt", "finish", "zk").out())
        .contains("from Helm's record", "Never resume the HelmRelease flux-system/old");
  }

  @Test
  void fluxMustBeSuspended() throws IOException {
    installWithFlux("{targetNamespace: default}");
    storeRecord("flux-system");

    assertThat(cli.run("adopt", "finish", "zk").err())
        .contains("Nothing was changed", "flux suspend helmrelease old -n flux-system");
    assertThat(cli.run("adopt", "finish", "zk", "--flux-suspended").exitCode()).isOne();
  }

  /** The API server also answers 404 if Flux is older, or runs in a different cluster. */
  @ParameterizedTest
  @ValueSource(ints = {403, 404})
  void unreadableHelmReleaseStopsTheCommandUntilTheUserConfirms(int code) throws IOException {
    installWithFlux("{targetNamespace: default}");
    storeRecord("flux-system");
    served
        .server()
        .faultInjector()
        .inject(
            request -> request.resource().equals("helmreleases"),
            new Fault.Reject(code, "Rejected", "rejected"));
    var before = service();

    var output = cli.run("adopt", "finish", "zk");

    assertThat(output.err()).contains("Nothing was changed", "flux-system/old", "--flux-suspended");
    assertThat(output.exitCode()).isOne();
    assertThat(service()).isEqualTo(before);
    assertThat(cli.run("adopt", "finish", "zk", "--flux-suspended").out())
        .contains("from Helm's record");
  }

  @Test
  void ignoredOptionIsReported() throws IOException {
    storeRecord("default");

    assertThat(cli.run("adopt", "finish", "zk", "--delete-old-volumes").out())
        .contains("--delete-old-volumes deletes nothing");
  }

  @ParameterizedTest
  @CsvSource({"zk, true", "shop, false"})
  void onlyPravegasOwnConfigMapIsDeleted(String app, boolean isDeleted) throws IOException {
    storeRecord("default");
    var clusters = client.resources(ZookeeperCluster.class).inNamespace("default");
    var status = clusters.withName("zk").require().getStatus();
    clusters.withName("zk").delete();
    var cluster =
        clusters
            .resource(
                Yaml.parse(
                    ZookeeperCluster.class,
                    "{metadata: {name: zk}, spec: {storage: {data: {size: 1Gi}}, adopt: {from: PravegaOperator}}}"))
            .create();
    cluster.setStatus(status);
    client.resource(cluster).updateStatus();
    var configMap =
        client
            .resource(
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: zk-configmap, namespace: default, labels: {app: %s}}"
                    .formatted(app))
            .create();

    assertThat(cli.run("adopt", "finish", "zk").exitCode()).isZero();

    assertThat(client.resource(configMap).get() == null).isEqualTo(isDeleted);
  }
}
