package dev.quorate.e2e.migration;

import static dev.quorate.e2e.migration.MigrationScenarios.TARGET_VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.SecuredSource;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Adopts a source with SASL and TLS in place, under load from clients that change nothing. */
@Tag("migration")
class SecuredAdoptionE2E {
  @TempDir private Path folder;

  private TestEnvironment env;
  private SecuredSource credentials;
  private MigrationFixture migration;
  private MigrationSourceFixture source;
  private SecuredClients clients;

  @BeforeEach
  void installSource(TestReporter reporter) throws Exception {
    env = TestEnvironment.inNamespace("e2e-secured");
    var installation = new SourceInstallation("secured", "zk", "zk:2181", this::chart);
    migration = new MigrationFixture(env.cluster(), installation, "zk", false, reporter);
    source = migration.source();
    clients = new SecuredClients(source, credentials, folder);
  }

  private String chart(Path chartFolder, String namespace) throws IOException {
    try {
      credentials = new SecuredSource(namespace);
    } catch (Exception e) {
      throw new IOException(e);
    }
    return SourceInstallation.chart(chartFolder, namespace, credentials.manifests());
  }

  @AfterEach
  void cleanUp() throws IOException {
    if (clients != null) {
      clients.close();
    }
    if (migration != null) {
      migration.close();
    }
    env.close();
  }

  @Test
  void adoptionAndFinishSurviveOperatorKills(TestReporter reporter) throws Exception {
    assertThat(migration.runAdoptCheck("zk"))
        .contains("can be adopted in place", "tlsClientPort: 3181")
        .doesNotContain(SecuredSource.PASSWORD, SecuredSource.STORE_PASSWORD, "PRIVATE KEY");
    var previousPods = source.uids();

    migration.startMeasurement();
    try (var _ = new SlowlyTerminatingPod(env.cluster(), source.namespace(), "zk-1")) {
      assertThat(migration.tryScript("kubectl zk adopt start zk --timeout 1s").text())
          .contains("Create the ZookeeperCluster");
      var stages =
          killOperatorAtEachStage(
              () -> source.uids().stream().filter(previousPods::contains).count() + " old pods",
              () -> source.uids().stream().noneMatch(previousPods::contains));
      reporter.publishEntry("operator killed during the adoption", stages.toString());
    }
    migration.adopt("start zk");
    migration.finishMeasurement("adoption");
    assertThat(source.pods()).allMatch(pod -> stage(pod).equals("Required Presented Required"));

    migration.startMeasurement();
    assertThat(migration.adopt("finish zk")).contains("remove spec.adopt.members there");
    assertThat(migration.tryScript("kubectl zk adopt rollback zk").exitCode()).isNotZero();
    var stages =
        killOperatorAtEachStage(
            this::templateStage,
            () ->
                source.pods().stream().filter(pod -> stage(pod).equals("Required - -")).count()
                    == 3);
    reporter.publishEntry("operator killed after finish", stages.toString());
    assertThat(stages).hasSizeGreaterThanOrEqualTo(3);
    migration.zk().awaitReady();
    migration.finishMeasurement("finish");
    assertThat(migration.zk().podFingerprints()).allMatch(life -> life.endsWith(" 0 restarts"));
    clients.assertNothingIsLost(reporter);
    migration.assertGuaranteesKept();
  }

  /** The manifest is applied first, as a GitOps tool does. */
  @Test
  void adoptedEnsembleCanBeBackedUpAndRolledBack(TestReporter reporter) throws Exception {
    migration.startMeasurement();
    migration.runScript("kubectl zk adopt check zk --manifest | kubectl apply -f -");
    migration.zk().awaitMessage("Ready", "zk-previous-");
    migration.adopt("start zk");
    migration.finishMeasurement("adoption");
    backUp();

    migration.startMeasurement();
    migration.adopt("rollback zk");
    migration.finishMeasurement("rollback");
    source.awaitNamesLeadTo(TARGET_VERSION, false);
    env.cluster()
        .await(
            source.namespace(),
            () ->
                assertThat(source.kubectl("get", "secrets,zookeeperusers", "-o", "name").lines())
                    .filteredOn(name -> !name.contains("sh.helm"))
                    .containsExactly(
                        "secret/backup-key", "secret/store", "secret/zk-auth", "secret/zk-stores"));
    clients.assertNothingIsLost(reporter);
    migration.assertGuaranteesKept();
  }

  /** The backup pod joins as an observer, so it needs the previous certificate and login. */
  private void backUp() throws IOException {
    try (var bucket = new TestBucket(env, migration.zk(), folder)) {
      migration
          .zk()
          .apply(
              """
              apiVersion: zookeeper.quorate.dev/v1beta1
              kind: ZookeeperBackup
              metadata: {name: adopted}
              spec: {clusterRef: {name: zk}, storage: %s}
              """
                  .formatted(bucket.storageSpec()));
      env.cluster()
          .await(
              "a backup",
              source.namespace(),
              () ->
                  !source
                      .kubectl("get", "zkbackup", "adopted", "-o", "jsonpath={.status.taken}")
                      .isBlank());
      assertThat(bucket.backups()).hasSize(1);
    }
  }

  /** Returns the stages at which the operator was killed. */
  private List<String> killOperatorAtEachStage(Supplier<String> stage, BooleanSupplier isDone) {
    List<String> killedAt = new ArrayList<>();
    while (true) {
      env.cluster()
          .await(
              "a stage after " + killedAt,
              source.namespace(),
              () -> !killedAt.contains(stage.get()) || isDone.getAsBoolean());
      String current = stage.get();
      if (!killedAt.contains(current)) {
        killedAt.add(current);
        env.operator().failOver();
      } else if (isDone.getAsBoolean()) {
        return killedAt;
      }
    }
  }

  private String templateStage() {
    var statefulSets = env.cluster().client().apps().statefulSets().inNamespace(source.namespace());
    return Optional.ofNullable(statefulSets.withName("zk").get())
        .map(set -> stage(set.getSpec().getTemplate().getMetadata().getAnnotations()))
        .orElse("no StatefulSet");
  }

  private static String stage(Pod pod) {
    return stage(pod.getMetadata().getAnnotations());
  }

  private static String stage(Map<String, String> annotations) {
    return Stream.of(Labels.TLS, Labels.MEMBER_CERTIFICATE, Labels.MEMBER_LOGIN)
        .map(key -> annotations.getOrDefault(key, "-"))
        .collect(Collectors.joining(" "));
  }
}
