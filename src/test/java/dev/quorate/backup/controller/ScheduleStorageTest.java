package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperBackupScheduleStatus;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a schedule is ready only on evidence that it can take backups. */
@Tag("slow")
class ScheduleStorageTest extends BackupControllersTestBase {
  private static final String CHECK = "nightly-storage-check";
  private static final String READY = "True BackupsAsScheduled";
  private static final String MISSING_KEY =
      "phase: Pending, containerStatuses: [{name: backup, state: {waiting: {reason: CreateContainerConfigError, message: no key}}}]";

  @BeforeEach
  void startEnsemble() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
  }

  private void createSchedule(String fields) {
    create("ZookeeperBackupSchedule", "nightly", ", schedule: '@yearly'" + fields);
  }

  private void edit(String spec) {
    client
        .resources(ZookeeperBackupSchedule.class)
        .inNamespace(NAMESPACE)
        .withName("nightly")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": %s}".formatted(spec));
  }

  private void awaitSchedule(String state, String message) {
    Eventually.passes(() -> {
      var schedule = resource(ZookeeperBackupSchedule.class, "nightly");
      assertThat(condition(schedule, "Ready")).contains(state);
      var ready = Conditions.find(schedule.getStatus().conditions(), "Ready").orElseThrow();
      assertThat(ready.observedGeneration()).isEqualTo(schedule.getMetadata().getGeneration());
      assertThat(ready.message()).contains(message);
    });
  }

  private List<Pod> pods() {
    return client.pods().inNamespace(NAMESPACE).list().getItems();
  }

  private void awaitNoPods() {
    Eventually.passes(() -> assertThat(pods()).allMatch(Pod::isMarkedForDeletion));
  }

  @Test
  void newStorageIsReadyOnlyAfterItsCheck() throws Exception {
    createSchedule("");
    awaitSchedule("False CheckingStorage", "");
    kubelet.awaitPod(CHECK);
    kubelet.setPodStatus(
        CHECK,
        "phase: Running, containerStatuses: [{name: backup, state: {running: {}}, lastState: {terminated: {exitCode: 1, message: no such bucket}}}]");
    awaitSchedule("False StorageUnavailable", "no such bucket");

    kubelet.passStorageCheck("nightly");
    completeFirstBackup();
    awaitSchedule(READY, "");
    awaitNoPods();
    edit("{\"keep\": {\"last\": 3}}");
    awaitSchedule(READY, "");
    assertThat(pods()).isEmpty();

    edit("{\"storage\": {\"path\": \"other\"}}");
    awaitSchedule("False CheckingStorage", "");
    assertThat(listBackups()).hasSize(1);
  }

  @Test
  void checkThatCannotStartIsReportedAndReplacedAfterACorrection() {
    createSchedule("");
    kubelet.awaitPod(CHECK);
    clockOffset = Duration.ofMinutes(3);
    kubelet.setPodStatus(CHECK, MISSING_KEY);
    awaitSchedule("False StorageUnavailable", "no key");

    var moved = Ensembles.of(3).pod(pod -> pod.nodeSelector("pool", "large")).build();
    EnsembleCacheFixture.reconcile(ensembles, moved, ObservedStates.healthy(3));
    Eventually.passes(() -> assertThat(kubelet.pod(CHECK).isMarkedForDeletion()).isTrue());
  }

  @Test
  void completedBackupIsEvidenceForItsStorage() throws Exception {
    create("ZookeeperBackup", "now", "");
    kubelet.awaitPod("now-backup");
    finishBackupPod("now-backup");
    awaitNoPods();

    createSchedule("");
    awaitSchedule(READY, "");
    assertThat(kubelet.pod(CHECK)).isNull();
    edit("{\"storage\": {\"s3\": {\"secretName\": \"new\"}}}");
    awaitSchedule("False CheckingStorage", "");
  }

  @Test
  void archiveOfAnEarlierReleaseIsEvidence() {
    createSchedule(", continuous: true");
    kubelet.awaitPod(CHECK);
    var schedule = resource(ZookeeperBackupSchedule.class, "nightly");
    schedule.setStatus(
        client
            .getKubernetesSerialization()
            .unmarshal(
                """
                observedGeneration: 1
                conditions:
                - {type: Ready, status: "True", observedGeneration: 1}
                - {type: LogStored, status: "True", observedGeneration: 1}
                """,
                ZookeeperBackupScheduleStatus.class));
    var storage = new ScheduleStorage(schedule, Optional.empty());
    assertThat(storage.isKnownToWork(Stream.empty())).isTrue();

    schedule.getMetadata().setGeneration(2L);
    assertThat(storage.isKnownToWork(Stream.empty())).isFalse();
  }

  @Test
  void suspendedScheduleAndStoppedEnsembleStartNoCheck() {
    createSchedule(", suspend: true");
    awaitSchedule("True BackupsSuspended", "spec.suspend");
    EnsembleCacheFixture.reconcile(
        ensembles, Ensembles.of(3).stopped().build(), ObservedStates.healthy(3));
    edit("{\"suspend\": false}");
    awaitSchedule("True BackupsSuspended", "stopped");

    assertThat(pods()).isEmpty();
  }

  @Test
  void scheduleIsNotReadyWhileItsDueBackupCannotStart() throws Exception {
    createSchedule("");
    kubelet.passStorageCheck("nightly");
    completeFirstBackup();
    awaitSchedule(READY, "");
    awaitNoPods();
    var next = Instant.parse(resource(ZookeeperBackupSchedule.class, "nightly").getStatus().next());
    clockOffset = Duration.between(now(), next).plusMinutes(1);
    edit("{\"keep\": {\"last\": 3}}");
    Eventually.passes(() -> assertThat(pods()).hasSize(1));
    var pod = OwnedPods.name(kubelet.awaitPod(OwnedPods.name(pods().getFirst())));

    kubelet.setPodStatus(pod, MISSING_KEY);
    awaitSchedule("False BackupBlocked", "no key");

    kubelet.setPodStatus(
        pod, "phase: Running, containerStatuses: [{name: backup, state: {running: {}}}]");
    edit("{\"keep\": {\"last\": 4}}");
    awaitSchedule(READY, "");
  }

  @Test
  void deletedPvcIsReportedAndARecreatedOneIsCheckedAgain() throws Exception {
    var pvc =
        """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: backups, namespace: ns, finalizers: [example.com/in-use]}
        spec: {accessModes: [ReadWriteOnce], volumeName: pv-1, resources: {requests: {storage: 1Gi}}}
        """;
    client.resource(pvc).create();
    createSchedule(", suspend: true");
    edit("{\"suspend\": false, \"storage\": {\"s3\": null, \"claimName\": \"backups\"}}");
    kubelet.passStorageCheck("nightly");
    completeFirstBackup();
    awaitSchedule(READY, "");

    client.resource(pvc).delete();
    edit("{\"keep\": {\"last\": 3}}");
    awaitSchedule("False StorageTerminating", "kubectl patch pv pv-1");

    client
        .resource(pvc)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
    edit("{\"keep\": {\"last\": 4}}");
    awaitSchedule("False StorageUnavailable", "PVC backups does not exist");

    client.resource(pvc).create();
    edit("{\"keep\": {\"last\": 5}}");
    awaitSchedule("False CheckingStorage", "");
  }
}
