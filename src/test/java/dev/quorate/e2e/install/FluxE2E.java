package dev.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.BackgroundPrograms;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.scenario.load.SequentialWriter;
import dev.quorate.testing.GoPrograms;
import dev.quorate.testing.SourceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flux's real source, kustomize and Helm controllers install the operator and ensembles. */
@Tag("flux")
class FluxE2E extends GitOpsTestBase {
  private static final String FLUX = "flux-system";
  private static final String READY =
      "{.status.conditions[?(@.type=='Ready')]['status','reason','message']}";
  private static final String REMEDIATED_RELEASE =
      """
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: %s, namespace: %s}
      spec:
        interval: 5s
        install: {timeout: 3m, remediation: {remediateLastFailure: true}}
        chart:
          spec: {chart: ./helm/zookeeper-cluster, sourceRef: {kind: GitRepository, name: quorate, namespace: quorate-system}}
        values: {%s}
      """;

  private final Path flux = GoPrograms.ensureBuilt("neighbour", "flux");

  @Override
  void startTool(Path folder) throws IOException {
    cluster.kubectl("create", "namespace", FLUX);
    installCrdsIn(flux.resolve("crds"));
    var storage = Files.createDirectory(folder.resolve("artifacts"));
    startController(
        "source-controller",
        folder,
        "--storage-path=" + storage,
        "--storage-addr=127.0.0.1:9790",
        "--storage-adv-addr=127.0.0.1:9790");
    startController("kustomize-controller", folder);
    startController("helm-controller", folder);
    git.commit("infrastructure/quorate/quorate.yaml", fromManual("kind: HelmRelease"));
    apply(
        """
        apiVersion: source.toolkit.fluxcd.io/v1
        kind: GitRepository
        metadata: {name: flux-system, namespace: flux-system}
        spec: {interval: 5s, url: '%s', ref: {branch: main}}
        """
            .formatted(git.configUrl()));
    apply(
        fromManual("kind: Kustomization")
            .replace("targetNamespace: default", "targetNamespace: " + NAMESPACE));
  }

  private void startController(String name, Path folder, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                flux.resolve(name).toString(),
                "--metrics-addr=0",
                "--health-addr=0",
                "--requeue-dependency=2s"));
    command.addAll(List.of(options));
    var kubeconfig = BackgroundPrograms.kubeconfigFor(cluster, FLUX, name, folder);
    programs.start(
        name,
        Map.of("KUBECONFIG", kubeconfig.toString(), "RUNTIME_NAMESPACE", FLUX),
        command.toArray(String[]::new));
  }

  private void apply(String manifest) {
    cluster.kubectlWithInput(manifest, "apply", "-f", "-");
  }

  @Override
  void awaitSuccess(String commit) {
    cluster.await(
        NAMESPACE, () -> assertThat(kustomization(READY)).startsWith("True").contains(commit));
  }

  @Override
  String awaitFailure(String commit) {
    return awaitKustomization("False HealthCheckFailed", "ZookeeperCluster", commit);
  }

  @Override
  String awaitFailedPrune(String commit) {
    return awaitKustomization("False PruneFailed", commit);
  }

  /** Returns the condition that was checked, because each retry resets it for a moment. */
  private String awaitKustomization(String ready, String... parts) {
    var state = new AtomicReference<String>();
    cluster.await(
        NAMESPACE,
        () -> {
          state.set(kustomization(READY + " {.status.lastAttemptedRevision}"));
          assertThat(state.get()).startsWith(ready).contains(parts);
        });
    return state.get();
  }

  private String kustomization(String path) {
    return cluster.kubectlIn(FLUX, "get", "kustomization/zookeeper", "-o=jsonpath=" + path);
  }

  @Test
  @Order(4)
  void onlyThePatchWithFluxsFieldManagerSurvivesASync() {
    cluster.kubectlIn(
        NAMESPACE,
        "annotate",
        "zkc/zk",
        "example.com/kept=yes",
        "--field-manager=flux-client-side-apply");
    cluster.kubectlIn(NAMESPACE, "annotate", "zkc/zk", "example.com/removed=yes");

    cluster.kubectlIn(
        FLUX,
        "annotate",
        "kustomization/zookeeper",
        "reconcile.fluxcd.io/requestedAt=" + Instant.now());

    cluster.await(
        NAMESPACE,
        () ->
            assertThat(zk.resource().get().getMetadata().getAnnotations())
                .containsKey("example.com/kept")
                .doesNotContainKey("example.com/removed"));
  }

  @Test
  @Order(5)
  void helmReleaseOfAnEnsembleRollsBackAStalledUpgrade(TestReporter reporter) {
    var orders = new EnsembleOnCluster(cluster, NAMESPACE, "orders");
    var release =
        """
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: orders, namespace: %s}
        spec:
          interval: 5s
          driftDetection: {mode: enabled}
          upgrade: {timeout: 1m, remediation: {remediateLastFailure: true}}
          chart:
            spec: {chart: ./helm/zookeeper-cluster, sourceRef: {kind: GitRepository, name: quorate, namespace: quorate-system}}
          values:
            spec: {replicas: 1, jvm: {heap: 96Mi}, storage: {data: {size: 1Gi}}, %s}
        """;
    apply(release.formatted(NAMESPACE, ""));
    cluster.await(
        NAMESPACE, () -> assertThat(helmRelease(READY)).startsWith("True InstallSucceeded"));
    assertThat(orders.condition("Ready")).isEqualTo("True EnsembleReady");

    apply(release.formatted(NAMESPACE, "image: '%s'".formatted(MISSING_IMAGE)));

    cluster.await(
        NAMESPACE, () -> assertThat(helmRelease(READY)).startsWith("False RollbackSucceeded"));
    reporter.publishEntry("HelmRelease", helmRelease("{.status.conditions[*].message}"));
    orders.awaitReady();
    assertThat(orders.resource().get().getSpec().image()).isNull();
    assertThat(orders.resource().get().getMetadata().getGeneration())
        .as("install, upgrade, rollback")
        .isEqualTo(3);
  }

  /** Flux stores Helm's record beside the HelmRelease, which may be in a different namespace. */
  @ParameterizedTest
  @CsvSource({"flux-system, moved, true", "e2e-gitops, resumed, false"})
  @Order(6)
  void adoptedEnsembleSurvivesTheRemovalOfItsOldHelmRelease(
      String releaseNamespace, String name, boolean staysSuspended, TestReporter reporter)
      throws IOException {
    apply(commitOldChart(releaseNamespace, name));
    awaitRelease(releaseNamespace, name, "True InstallSucceeded");
    var ensemble = new EnsembleOnCluster(cluster, NAMESPACE, name);
    var cli = CliRunner.using(cluster.kubeconfig());
    suspend(releaseNamespace, name, true);
    cluster.await(
        NAMESPACE,
        () -> assertThat(cli.run("adopt", "check", name, "-n", NAMESPACE).exitCode()).isZero());
    awaitRelease(InstalledOperator.NAMESPACE, "quorate", "True");
    var start = cli.run("adopt", "start", name, "-n", NAMESPACE);
    assertThat(start.exitCode()).as(start.err()).isZero();
    var identities = uidsOfStatefulSetAndServices(name);
    var pods = ensemble.podFingerprints();
    ensemble.turnMemberTlsOff();

    var finish = cli.run("adopt", "finish", name, "-n", NAMESPACE);
    assertThat(finish.out()).as(finish.err()).contains("from Helm's record", "Never resume");
    reporter.publishEntry("finish", finish.out());
    if (!staysSuspended) {
      suspend(releaseNamespace, name, false);
      awaitRelease(releaseNamespace, name, "False UpgradeFailed");
    }
    cluster.kubectlIn(releaseNamespace, "delete", "helmrelease", name);

    ensemble.awaitReady();
    assertThat(uidsOfStatefulSetAndServices(name)).isEqualTo(identities);
    assertThat(ensemble.podFingerprints()).isEqualTo(pods);
  }

  /** The user may read the cluster, but changes it only through Git. */
  @Test
  @Order(7)
  void ensembleIsAdoptedThroughGitAlone() throws Exception {
    String name = "committed";
    String releaseFile = "apps/zookeeper/old-release.yaml";
    String release = commitOldChart(NAMESPACE, name).replace("  targetNamespace: null\n", "");
    awaitSuccess(git.commit(releaseFile, release));
    var ensemble = new EnsembleOnCluster(cluster, NAMESPACE, name);
    var cli = CliRunner.using(cluster.kubeconfig());

    awaitSuccess(git.commit(releaseFile, release + "  suspend: true\n"));
    var check = cli.run("adopt", "check", name, "-n", NAMESPACE, "--manifest");
    assertThat(check.exitCode()).as(check.err()).isZero();
    try (var client =
        new SequentialWriter(List.of("%s.%s.svc.cluster.local:2182".formatted(name, NAMESPACE)))) {
      client.awaitNextWrite();
      awaitSuccess(git.commit("apps/zookeeper/adopted.yaml", check.out()));
      var identities = uidsOfStatefulSetAndServices(name);
      var pods = ensemble.podFingerprints();
      awaitSuccess(git.remove(releaseFile));

      cluster.await(
          NAMESPACE,
          () ->
              assertThat(cluster.kubectlIn(NAMESPACE, "get", "helmreleases")).doesNotContain(name));
      ensemble.awaitReady();
      assertThat(uidsOfStatefulSetAndServices(name)).isEqualTo(identities);
      assertThat(ensemble.podFingerprints()).isEqualTo(pods);
      assertThat(client.stopAndGetPaths()).isSorted();
    }
  }

  @Test
  @Order(8)
  void forceDoesNotDeleteAResourceThatIsExcludedFromPruning() throws IOException {
    var file = "apps/zookeeper/kept.yaml";
    var znode =
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperZnode
        metadata:
          name: kept
          annotations: {kustomize.toolkit.fluxcd.io/prune: disabled, kustomize.toolkit.fluxcd.io/force: enabled}
        spec: {clusterRef: {name: zk}, retention: %s}
        """;
    awaitSuccess(git.commit(file, znode.formatted("Delete")));

    git.commit(file, znode.formatted("Typo"));

    // Two policies reject the deletion, and the API server reports either of them.
    awaitKustomization("False", "zookeeper.quorate.dev/allow-deletion=true");
    assertThat(cluster.kubectlIn(NAMESPACE, "get", "zkznode/kept", "-o=yaml"))
        .doesNotContain("deletionTimestamp");
    awaitSuccess(git.commit(file, znode.formatted("Retain")));
  }

  @Test
  @Order(9)
  void failedFirstInstallationIsUninstalled() {
    var values =
        "spec: {replicas: 1, image: '%s'}, users: {failed: {type: Password}}"
            .formatted(MISSING_IMAGE);

    apply(REMEDIATED_RELEASE.formatted("failed", NAMESPACE, values));

    awaitRemediation("failed", "True UninstallSucceeded");
    new EnsembleOnCluster(cluster, NAMESPACE, "failed").awaitGone();
    assertThat(cluster.kubectlIn(NAMESPACE, "get", "zkuser,secrets", "-o=name"))
        .doesNotContain("/failed\n", "release.v1.failed");
    cluster.kubectlIn(NAMESPACE, "delete", "helmrelease", "failed");
  }

  /** The hook fails after the ensemble has become ready, so clients may have written to it. */
  @Test
  @Order(10)
  void failedFirstInstallationKeepsAnEnsembleThatHasFormed() {
    var ensemble = new EnsembleOnCluster(cluster, NAMESPACE, "formed");
    var spec = "spec: {replicas: 1, jvm: {heap: 96Mi}, storage: {data: {size: 1Gi}}}";
    var hook =
        """
        , extraObjects: [{apiVersion: v1, kind: ConfigMap, data: {invalid key: a}, \
        metadata: {name: rejected, annotations: {helm.sh/hook: post-install}}}]\
        """;
    apply(REMEDIATED_RELEASE.formatted("formed", NAMESPACE, spec + hook));
    awaitRemediation("formed", "False UninstallFailed", "kubectl annotate zkc/formed");
    var pods = ensemble.podFingerprints();

    apply(REMEDIATED_RELEASE.formatted("formed", NAMESPACE, spec));

    awaitRelease(NAMESPACE, "formed", "True UpgradeSucceeded");
    assertThat(ensemble.podFingerprints()).isNotEmpty().isEqualTo(pods);
    cluster.kubectlIn(
        NAMESPACE, "annotate", "zkc/formed", "zookeeper.quorate.dev/allow-deletion=true");
    cluster.kubectlIn(NAMESPACE, "delete", "helmrelease", "formed");
    ensemble.awaitGone();
  }

  private void awaitRemediation(String release, String... parts) {
    var path = "-o=jsonpath=" + READY.replace("Ready", "Remediated");
    cluster.await(
        NAMESPACE,
        () ->
            assertThat(cluster.kubectlIn(NAMESPACE, "get", "helmrelease", release, path))
                .contains(parts));
  }

  /** Returns the HelmRelease that installs the chart. */
  private String commitOldChart(String releaseNamespace, String name) throws IOException {
    cluster.kubectl(
        "label",
        "--overwrite",
        "namespace",
        NAMESPACE,
        "pod-security.kubernetes.io/enforce=baseline");
    git.commit(name + "/Chart.yaml", "{apiVersion: v2, name: zookeeper, version: 1.0.0}");
    var commit =
        git.commit(
            name + "/templates/all.yaml",
            SourceKind.STANDALONE.manifests(NAMESPACE, name).replace("3.9.5", "3.9.7"));
    cluster.await(
        NAMESPACE,
        () ->
            assertThat(cluster.kubectlIn(FLUX, "get", "gitrepository/flux-system"))
                .contains(commit));
    return """
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: %1$s, namespace: %2$s}
    spec:
      interval: 5s
      targetNamespace: %3$s
      chart:
        spec: {chart: ./%1$s, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}
    """
        .formatted(name, releaseNamespace, releaseNamespace.equals(FLUX) ? NAMESPACE : "null");
  }

  private void suspend(String namespace, String release, boolean isSuspended) {
    cluster.kubectlIn(
        namespace,
        "patch",
        "helmrelease",
        release,
        "--type=merge",
        "-p",
        "spec: {suspend: %s}".formatted(isSuspended));
  }

  private void awaitRelease(String namespace, String release, String ready) {
    cluster.await(
        NAMESPACE,
        () ->
            assertThat(
                    cluster.kubectlIn(
                        namespace, "get", "helmrelease", release, "-o=jsonpath=" + READY))
                .startsWith(ready));
  }

  private String uidsOfStatefulSetAndServices(String name) {
    return cluster.kubectlIn(
        NAMESPACE,
        "get",
        "statefulset/" + name,
        "service/" + name,
        "service/" + name + "-headless",
        "-o=jsonpath={.items[*].metadata.uid}");
  }

  private String helmRelease(String path) {
    return cluster.kubectlIn(NAMESPACE, "get", "helmrelease/orders", "-o=jsonpath=" + path);
  }

  @Override
  void removeTool() {
    deleteCrdsIn(flux.resolve("crds"), "gitrepositories,helmcharts,kustomizations,helmreleases");
    cluster.kubectl("delete", "namespace", FLUX);
  }
}
