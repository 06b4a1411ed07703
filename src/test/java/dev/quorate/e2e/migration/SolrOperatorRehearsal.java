package dev.quorate.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.SolrWorkload;
import dev.quorate.model.PravegaOperator;
import dev.quorate.model.kubernetes.Labels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;

/**
 * Runs Solr's real operator with Quorate, while Solr indexes documents and other clients write. You
 * provide the chart of that operator to {@code dev/rehearse}; see docs/development/README.md.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SolrOperatorRehearsal {
  private static final String NAME = "shop-solrcloud-zookeeper";
  private static final String RESOURCE = PravegaOperator.RESOURCES + "/" + NAME;
  private static final String HELM = "\"${QUORATE_HELM:-helm}\"";
  private static final List<String> SOLR_PODS = List.of("shop-solrcloud-0", "shop-solrcloud-1");

  @AutoClose private final RealCluster cluster = RealCluster.connect();

  private MigrationFixture migration;
  private SolrWorkload solr;
  private String namespace;

  /** Which operator is to create the ensemble. */
  private enum Creator {
    QUORATE,
    PRAVEGA
  }

  /** Where ZooKeeper keeps its data. */
  private enum Storage {
    PERSISTENT,
    EPHEMERAL
  }

  private void start(Creator creator, Storage storage, TestReporter reporter) throws Exception {
    String solrCloud = Files.readString(Path.of("src/test/resources/pravega/solrcloud.yaml"));
    String manifest =
        storage == Storage.PERSISTENT
            ? solrCloud
            : solrCloud.replaceFirst("persistence: .*", "ephemeral: {}");
    var installation =
        new SourceInstallation(
            "solr",
            NAME,
            NAME + "-client:2181",
            (folder, _) ->
                String.join(
                    "\n",
                    // The CRD comes with pravega's subchart, and must outlive it.
                    solrOperator(true),
                    "kubectl annotate --overwrite crd %s helm.sh/resource-policy=keep"
                        .formatted(PravegaOperator.RESOURCES),
                    solrOperator(creator == Creator.PRAVEGA),
                    quorate(creator == Creator.QUORATE),
                    "kubectl apply -f "
                        + Files.writeString(folder.resolve("solrcloud.yaml"), manifest)));
    migration = new MigrationFixture(cluster, installation, NAME, false, reporter);
    namespace = migration.source().namespace();
    solr = new SolrWorkload(cluster, namespace, SOLR_PODS);
    solr.start();
    solr.awaitProgress();
  }

  private static String solrOperator(boolean withPravegasOperator) {
    return "%s upgrade --install solr-operator %s -n solr-operator --create-namespace --wait --set zookeeper-operator.crd.create=true,zookeeper-operator.use=true,zookeeper-operator.install=%s"
        .formatted(
            HELM,
            Objects.requireNonNull(System.getProperty("solr.chart"), "set -Dsolr.chart"),
            withPravegasOperator);
  }

  private static String quorate(boolean servesPravegaApi) {
    return "%s upgrade --install quorate %s -n %s --create-namespace --wait --set pravegaApi.enabled=%s"
        .formatted(
            HELM,
            Path.of("helm", "quorate").toAbsolutePath(),
            InstalledOperator.NAMESPACE,
            servesPravegaApi);
  }

  @AfterEach
  void stop() throws IOException {
    if (solr != null) {
      solr.close();
    }
    if (migration != null) {
      migration.close();
    }
  }

  @Test
  void ensembleIsCreatedScaledAndDeleted(TestReporter reporter) throws Exception {
    start(Creator.QUORATE, Storage.PERSISTENT, reporter);
    awaitReady("EnsembleReady");
    assertThat(get("{.metadata.generation}")).isEqualTo("1");

    for (int replicas : new int[] {5, 3}) {
      var solrPods = solrPodUids();
      migration.startMeasurement();
      kubectl(
          "patch",
          "solrcloud/shop",
          "--type=merge",
          "-p",
          "spec: {zookeeperRef: {provided: {replicas: %d}}}".formatted(replicas));
      await(() -> {
        assertThat(get("{.status.replicas} {.status.readyReplicas}"))
            .isEqualTo(replicas + " " + replicas);
        assertThat(migration.zk().pvcNames()).hasSize(replicas);
      });
      migration.zk().awaitReady();
      migration.finishMeasurement("scaling to " + replicas);
      // Solr's operator restarts Solr with the new connection string.
      await(() -> {
        assertThat(solrPodUids()).hasSameSizeAs(solrPods).doesNotContainAnyElementsOf(solrPods);
        assertThat(kubectl("get", "solrcloud/shop", "-o", "jsonpath={.status.readyReplicas}"))
            .isEqualTo("2");
      });
      solr.awaitProgress();
    }

    assertThat(get("{.metadata.generation}")).as("writes to the spec").isEqualTo("3");
    assertNothingLostAndDelete(reporter);
  }

  @Test
  void ensembleIsTakenOverAndRolledBack(TestReporter reporter) throws Exception {
    start(Creator.PRAVEGA, Storage.PERSISTENT, reporter);
    var identities = migration.source().pvcAndServiceUids();
    var solrPods = solrPodUids();
    takeOver();

    migration.startMeasurement();
    migration.adoptWithInterruption("rollback " + NAME);
    assertThat(migration.finishMeasurement("rollback")).as("elections").isLessThanOrEqualTo(2);
    migration.source().awaitNamesLeadTo(MigrationScenarios.TARGET_VERSION, false);
    var servers = migration.source().uids();
    migration.runScript(solrOperator(true));
    await(() ->
        assertThat(get("{.metadata.finalizers} {.status.currentVersion}"))
            .contains(PravegaOperator.FINALIZER, get("{.spec.image.tag}")));
    solr.awaitProgress();
    assertThat(migration.source().uids()).isEqualTo(servers);

    migration.runScript(solrOperator(false));
    kubectl("annotate", RESOURCE, Labels.IGNORE + "-");
    awaitTakeover("second takeover");
    assertReturningOperatorChangesNothing();
    assertThat(migration.source().pvcAndServiceUids()).isEqualTo(identities);
    assertThat(solrPodUids()).isEqualTo(solrPods);
    assertNothingLostAndDelete(reporter);
  }

  @Test
  void ephemeralEnsembleIsTakenOverButNotRolledBack(TestReporter reporter) throws Exception {
    start(Creator.PRAVEGA, Storage.EPHEMERAL, reporter);
    takeOver();

    var members = migration.zk().podFingerprints();
    assertThat(migration.tryScript("kubectl zk adopt rollback " + NAME).text())
        .contains("Nothing was changed", "no persistent volumes");
    migration.zk().awaitReady();
    assertThat(migration.zk().podFingerprints()).isEqualTo(members);
    assertNothingLostAndDelete(reporter);
  }

  /** Enables Quorate too early, and then follows the advice in the Ready condition. */
  @SuppressWarnings("try")
  private void takeOver() throws IOException {
    var servers = migration.source().uids();
    migration.runScript(quorate(true));
    awaitReady("PravegaOperatorRunning");
    migration.runScript(solrOperator(false));
    awaitReady("AdoptionHeld", "enforce-acls=true");
    assertThat(migration.source().uids()).isEqualTo(servers);

    try (var _ = new SlowlyTerminatingPod(cluster, namespace, NAME + "-1")) {
      kubectl("annotate", RESOURCE, Labels.GROUP + "/enforce-acls=true");
      awaitTakeover("takeover");
    }
  }

  private void awaitTakeover(String description) {
    var servers = migration.source().uids();
    migration.startMeasurement();
    for (int replaced = 1; replaced <= servers.size(); replaced++) {
      int remaining = servers.size() - replaced;
      await(() ->
          assertThat(migration.source().uids())
              .filteredOn(servers::contains)
              .hasSizeLessThanOrEqualTo(remaining));
    }
    awaitReady("EnsembleReady");
    migration.zk().awaitReady();
    assertThat(migration.finishMeasurement(description)).as("elections").isLessThanOrEqualTo(2);
    migration.source().awaitNamesLeadTo(MigrationScenarios.TARGET_VERSION, true);
    solr.awaitProgress();
  }

  /** A GitOps tool may start pravega's operator again. */
  private void assertReturningOperatorChangesNothing() throws IOException {
    var members = migration.zk().podFingerprints();
    migration.runScript(solrOperator(true));
    await(() ->
        assertThat(kubectl("get", "events", "--field-selector=reason=PravegaOperatorRunning"))
            .contains("finalizer was added again"));
    solr.awaitProgress();
    migration.zk().awaitReady();
    migration.source().awaitNamesLeadTo(MigrationScenarios.TARGET_VERSION, true);
    assertThat(migration.zk().podFingerprints()).isEqualTo(members);
    migration.runScript(solrOperator(false));
  }

  private void assertNothingLostAndDelete(TestReporter reporter) throws Exception {
    reporter.publishEntry("read back", solr.assertNothingLost() + " Solr documents");
    migration.assertGuaranteesKept();
    kubectl("delete", "solrcloud/shop", "--wait=false");
    await(() ->
        assertThat(
                kubectl(
                    "get", PravegaOperator.RESOURCES + ",zkc,all,pvc,pdb,configmap", "-o", "name"))
            .doesNotContain("shop-"));
  }

  private List<String> solrPodUids() {
    return List.of(
        kubectl(
                "get",
                "pods",
                "-l",
                "technology=solr-cloud",
                "-o",
                "jsonpath={.items[*].metadata.uid}")
            .split(" "));
  }

  private void awaitReady(String... texts) {
    await(() -> assertThat(get("{.status.conditions[?(@.type=='Ready')]}")).contains(texts));
  }

  private String get(String jsonPath) {
    return kubectl("get", RESOURCE, "-o", "jsonpath=" + jsonPath);
  }

  private String kubectl(String... arguments) {
    return cluster.kubectlIn(namespace, arguments);
  }

  private void await(ThrowingRunnable assertions) {
    cluster.await(namespace, assertions);
  }
}
