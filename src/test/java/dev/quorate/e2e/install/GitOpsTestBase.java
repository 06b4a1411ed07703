package dev.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.BackgroundPrograms;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.e2e.TestNamespace;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.CodeBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** What every GitOps tool must do with the manifests in the manual. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class GitOpsTestBase {
  static final Path MANUAL = Path.of("docs/install/gitops.md");
  static final String NAMESPACE = "e2e-gitops";
  static final String MISSING_IMAGE = "localhost/missing:3.9.7";
  private static final String ENSEMBLE_FILE = "apps/zookeeper/zk.yaml";
  private static final String SINGLE_MEMBER =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperCluster
      metadata: {name: %s, %s}
      spec: {replicas: 1, jvm: {heap: 96Mi}, storage: {data: {size: 1Gi}}, %s}
      """;

  final BackgroundPrograms programs = new BackgroundPrograms();
  RealCluster cluster;
  GitServer git;
  EnsembleOnCluster zk;

  /** Starts the tool, and lets it sync the operator and the folder {@code apps/zookeeper}. */
  abstract void startTool(Path folder) throws IOException;

  /** Makes the tool apply the commit, and waits until it reports success. */
  abstract void awaitSuccess(String commit);

  /** Makes the tool apply the commit, and returns the failure that it reports. */
  abstract String awaitFailure(String commit);

  /** Makes the tool apply the commit, and returns its report of the deletions that failed. */
  abstract String awaitFailedPrune(String commit);

  /** Removes the tool's CRDs and namespace, after its controllers have stopped. */
  abstract void removeTool();

  @BeforeAll
  final void install(@TempDir Path folder) throws IOException {
    cluster = RealCluster.connect();
    TestNamespace.recreate(cluster, NAMESPACE);
    zk = new EnsembleOnCluster(cluster, NAMESPACE, "zk");
    git = new GitServer(folder);
    startTool(folder);
  }

  @AfterAll
  final void uninstall() {
    programs.close();
    git.close();
    removeTool();
    // The chart's deletion protection and cluster roles outlive the tool.
    cluster.kubectl(
        "delete",
        "validatingadmissionpolicybindings,validatingadmissionpolicies,clusterrolebindings,clusterroles",
        "-l",
        "app.kubernetes.io/instance=quorate");
    cluster.await(
        NAMESPACE, () -> cluster.kubectl("delete", "namespace", NAMESPACE, "--ignore-not-found"));
    InstalledOperator.existingIn(cluster).uninstall();
    cluster.deleteCrds();
    cluster.close();
  }

  @Test
  @Order(1)
  void toolReportsSuccessOnlyWhenTheEnsembleIsReady() throws IOException {
    awaitSuccess(git.commit(ENSEMBLE_FILE, TestEnvironment.threeMemberManifest()));

    assertThat(zk.condition("Ready")).isEqualTo("True EnsembleReady");
  }

  @Test
  @Order(2)
  void stalledChangeIsReportedAndReverted(TestReporter reporter) throws Exception {
    try (var clients = ClientLoad.start(zk::addresses)) {
      var before = zk.uids();
      var broken = TestEnvironment.threeMemberManifest() + "  image: " + MISSING_IMAGE + "\n";

      reporter.publishEntry("failure", awaitFailure(git.commit(ENSEMBLE_FILE, broken)));
      assertThat(zk.condition("Stalled")).isEqualTo("True ImageUnavailable");
      awaitSuccess(git.revert());

      assertThat(zk.condition("Ready")).isEqualTo("True EnsembleReady");
      assertThat(zk.uids()).filteredOn(before::contains).as("pods that never restarted").hasSize(2);
      clients.assertGuaranteesKept(reporter);
    }
  }

  @Test
  @Order(3)
  void furtherSyncsChangeNothing() throws IOException {
    var before = generationsAndPods();

    for (int sync = 0; sync < 3; sync++) {
      awaitSuccess(git.commit("README", "sync " + sync));
    }

    assertThat(generationsAndPods()).isEqualTo(before);
  }

  /** Runs after the tests of the subclasses, because it puts the namespace into Git. */
  @Test
  @Order(20)
  void pruningIsRejectedUntilTheDeletionIsAllowed() throws IOException {
    var file = "apps/zookeeper/pruned.yaml";
    var namespace = "---\napiVersion: v1\nkind: Namespace\nmetadata: {name: " + NAMESPACE + "}\n";
    var ensemble = new EnsembleOnCluster(cluster, NAMESPACE, "pruned");
    awaitSuccess(git.commit(file, SINGLE_MEMBER.formatted("pruned", "", "") + namespace));
    var pods = ensemble.podFingerprints();

    assertThat(awaitFailedPrune(git.remove(file)))
        .contains(
            "kubectl annotate zkc pruned",
            "Namespace " + NAMESPACE + " is required by the protected ensemble");

    assertThat(cluster.client().namespaces().withName(NAMESPACE).get().isMarkedForDeletion())
        .isFalse();
    assertThat(ensemble.condition("Ready")).isEqualTo("True EnsembleReady");
    assertThat(ensemble.podFingerprints()).isEqualTo(pods);

    var allowed = "annotations: {zookeeper.quorate.dev/allow-deletion: 'true'}";
    awaitSuccess(git.commit(file, SINGLE_MEMBER.formatted("pruned", allowed, "") + namespace));
    awaitSuccess(git.commit(file, namespace));
    ensemble.awaitGone();
  }

  @Test
  @Order(21)
  void ensembleThatNeverFormedIsPruned() throws IOException {
    var file = "apps/zookeeper/unformed.yaml";
    var image = "image: '" + MISSING_IMAGE + "'";
    awaitFailure(git.commit(file, SINGLE_MEMBER.formatted("unformed", "", image)));

    awaitSuccess(git.remove(file));

    new EnsembleOnCluster(cluster, NAMESPACE, "unformed").awaitGone();
  }

  private List<Object> generationsAndPods() {
    var path = "-o=jsonpath={range .items[*]}{.metadata.name}={.metadata.generation} {end}";
    return List.of(
        cluster.kubectlIn(NAMESPACE, "get", "zkc,statefulsets,pdb", path),
        cluster.kubectlIn(InstalledOperator.NAMESPACE, "get", "deployments", path),
        zk.podFingerprints());
  }

  final String fromManual(String text) {
    return git.localize(CodeBlock.containing(MANUAL, text));
  }

  /** Kubectl fails instead of waiting while a new CRD has no conditions. */
  final void installCrdsIn(Path folder) {
    cluster.kubectl("apply", "--server-side", "-f", folder.toString());
    cluster.await(
        NAMESPACE, () -> cluster.kubectl("wait", "--for=condition=Established", "crd", "--all"));
  }

  /** Deletes CRDs whose controllers no longer remove finalizers. */
  final void deleteCrdsIn(Path folder, String kinds) {
    cluster
        .kubectl(
            "get",
            kinds,
            "--all-namespaces",
            "-o=jsonpath={range .items[*]}{.metadata.namespace} {.kind}/{.metadata.name}{'\\n'}{end}")
        .lines()
        .map(line -> line.split(" ", 2))
        .forEach(object ->
            cluster.kubectlIn(
                object[0],
                "patch",
                object[1],
                "--type=merge",
                "-p",
                "metadata: {finalizers: null}"));
    cluster.kubectl("delete", "-f", folder.toString());
  }
}
