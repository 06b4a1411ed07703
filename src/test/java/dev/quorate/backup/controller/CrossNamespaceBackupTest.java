package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.job.JobImage;
import dev.quorate.runtime.loop.LoopSettings;
import dev.quorate.runtime.metrics.BackupMeters;
import dev.quorate.runtime.metrics.OperatorMeters;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and schedules in the namespace {@code team} get nothing from the ensemble ns/zk. */
class CrossNamespaceBackupTest {
  private static final String CROSS_NAMESPACE_REF = "{name: zk, namespace: ns}";

  private final ApiServer server = ApiServer.start();
  private final KubernetesClient client = server.client();
  private final EnsembleCache ensembles = new EnsembleCache();
  private final Duration timeout = Duration.ofSeconds(10);

  /** Two days ahead, so that a backup of every schedule is due. */
  private final BackupControllers controllers =
      new BackupControllers(
          new BackupControllers.Dependencies(
              new ControllerGroup.SharedContext(
                  client,
                  new LoopSettings(Set.of(), 2, timeout, timeout, _ -> {}),
                  new OperatorMeters(new SimpleMeterRegistry()),
                  _ -> {}),
              "quorate",
              () -> new JobImage("quorate:1", List.of()),
              Set.of(),
              () -> false,
              _ -> {},
              _ -> List.of(),
              new BackupMeters(),
              _ -> {},
              () -> Instant.now().plus(Duration.ofDays(2))),
          ensembles);

  @BeforeEach
  void installCrds() throws Exception {
    apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: team}");
    for (String kind : List.of("zookeeperbackups", "zookeeperbackupschedules")) {
      apply(Files.readString(Path.of("crds", kind + ".zookeeper.quorate.dev.yaml")));
    }
  }

  @AfterEach
  void tearDown() {
    controllers.close();
    client.close();
    server.close();
  }

  private HasMetadata apply(String manifest) {
    return client.resource(manifest).serverSideApply();
  }

  private HasMetadata schedule(String clusterRef, String extraSpec) {
    return apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: copy, namespace: team}
        spec: {clusterRef: %s, schedule: '@daily', continuous: true, storage: {claimName: own}%s}
        """
            .formatted(clusterRef, extraSpec));
  }

  private void backup(String name) {
    apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: %s, namespace: team, labels: {zookeeper.quorate.dev/schedule: copy}}
        spec: {clusterRef: %s, storage: {claimName: own}}
        """
            .formatted(name, CROSS_NAMESPACE_REF));
  }

  private void awaitRejectedSchedule() {
    Eventually.passes(() -> {
      var status =
          client
              .resources(ZookeeperBackupSchedule.class)
              .inNamespace("team")
              .withName("copy")
              .get()
              .getStatus();
      assertThat(status).isNotNull();
      assertRejected(status.conditions(), "ZookeeperBackupSchedule");
      assertThat(status.next()).isNull();
    });
  }

  private static void assertRejected(List<Condition> conditions, String kind) {
    assertThat(conditions).extracting(Condition::type).containsExactly("Ready", "Stalled");
    assertThat(conditions).extracting(Condition::reason).containsOnly("InvalidSpec");
    assertThat(conditions)
        .extracting(Condition::message)
        .containsOnly(
            ("spec.clusterRef.namespace: a %1$s in the namespace team cannot back up an ensemble in the"
                    + " namespace ns, because a backup contains every znode regardless of its ACL; create the"
                    + " %1$s in the namespace of the ensemble, and omit this field")
                .formatted(kind));
  }

  private List<Pod> pods() {
    return client.pods().inNamespace("team").list().getItems();
  }

  private List<ZookeeperBackup> backups() {
    return client.resources(ZookeeperBackup.class).inNamespace("team").list().getItems();
  }

  @ParameterizedTest
  @ValueSource(strings = {"running", "admitting", "paused", "stopped", "missing"})
  void resourcesGetNoPodAndTheSameStatusInEveryEnsembleState(String state) {
    var builder =
        switch (state) {
          case "admitting" -> Ensembles.of(3).allowingNamespaces("*");
          case "paused" -> Ensembles.of(3).paused();
          case "stopped" -> Ensembles.of(3).stopped();
          default -> Ensembles.of(3);
        };
    if (!state.equals("missing")) {
      EnsembleCacheFixture.reconcile(ensembles, builder.build(), ObservedStates.healthy(3));
    }
    schedule("{name: ' zk', namespace: 'ns '}", "");
    backup("once");
    controllers.start();

    awaitRejectedSchedule();
    Eventually.holds("the backup has a status", () -> backups().getFirst().getStatus() != null);
    assertRejected(backups().getFirst().getStatus().conditions(), "ZookeeperBackup");
    assertThat(backups()).hasSize(1);
    assertThat(pods()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", timeZone: Nowhere"})
  void existingLogPodIsDeletedEvenIfTheSpecHasOtherErrors(String extraSpec) {
    var uid = schedule(CROSS_NAMESPACE_REF, extraSpec).getMetadata().getUid();
    apply(
        """
        apiVersion: v1
        kind: Pod
        metadata:
          name: copy-log
          namespace: team
          labels: {zookeeper.quorate.dev/backup-of: zk}
          ownerReferences:
            - {apiVersion: zookeeper.quorate.dev/v1beta1, kind: ZookeeperBackupSchedule, name: copy, uid: %s, controller: true}
        spec: {containers: [{name: backup, image: 'quorate:0'}]}
        """
            .formatted(uid));
    controllers.start();

    awaitRejectedSchedule();
    assertThat(pods()).isEmpty();
  }

  @Test
  void correctedScheduleIsNotBlockedByItsRejectedBackups() {
    EnsembleCacheFixture.reconcile(
        ensembles, Ensembles.of(3).inNamespace("team").build(), ObservedStates.healthy(3));
    backup("copy-earlier");
    schedule("{name: zk, namespace: team}", "");
    controllers.start();

    Eventually.passes(() -> assertThat(backups()).hasSize(2));
    Eventually.passes(() -> assertThat(pods()).extracting(OwnedPods::name).contains("copy-log"));
  }

  /** The spec of a backup cannot change, and a pod whose PVC does not exist waits indefinitely. */
  @Test
  void correctedScheduleIsNotBlockedByABackupToItsPreviousStorage() {
    EnsembleCacheFixture.reconcile(
        ensembles, Ensembles.of(3).inNamespace("team").build(), ObservedStates.healthy(3));
    var schedule = schedule("{name: zk}", "");
    controllers.start();
    Eventually.passes(() -> assertThat(backups()).hasSize(1));

    client
        .resource(schedule)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\": {\"storage\": {\"claimName\": \"corrected\"}}}");

    Eventually.passes(() ->
        assertThat(backups())
            .extracting(backup -> backup.getSpec().storage().claimName())
            .containsExactly("corrected"));
  }
}
