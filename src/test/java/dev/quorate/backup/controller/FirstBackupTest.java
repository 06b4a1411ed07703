package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperBackupScheduleStatus;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.job.TaskJson;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kstatus;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which new schedules and backups copy the data, and which do not. */
@Tag("slow")
class FirstBackupTest extends BackupControllersTestBase {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  @BeforeEach
  void startEnsemble() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
  }

  private Resource<ZookeeperBackupSchedule> schedule() {
    return client
        .resources(ZookeeperBackupSchedule.class)
        .inNamespace(NAMESPACE)
        .withName("nightly");
  }

  private ZookeeperBackupScheduleStatus status() {
    return schedule().get().getStatus();
  }

  private void createSuspendedSchedule() {
    create("ZookeeperBackupSchedule", "nightly", ", schedule: '@yearly', suspend: true");
    awaitReady(ZookeeperBackupSchedule.class, "nightly", "True BackupsSuspended", Kstatus.CURRENT);
  }

  private void resume() {
    schedule().patch(MERGE, "{\"spec\": {\"suspend\": false}}");
  }

  private List<String> backups() {
    return listBackups().stream().map(OwnedPods::name).toList();
  }

  private BackupTask taskOf(String backup) {
    return kubelet
        .awaitPod(backup + "-backup")
        .getSpec()
        .getContainers()
        .getFirst()
        .getEnv()
        .stream()
        .filter(variable -> variable.getName().equals(BackupEnvVar.TASK.variableName()))
        .map(variable -> TaskJson.read(variable.getValue(), BackupTask.class))
        .findFirst()
        .orElseThrow();
  }

  private void complete(String backup) throws Exception {
    finishBackupPod(backup + "-backup");
    awaitReady(ZookeeperBackup.class, backup, "True BackupCompleted", Kstatus.CURRENT);
  }

  @Test
  void newScheduleTakesOneBackupAsSoonAsItIsActiveAndItsStorageWorks() throws Exception {
    create(
        "ZookeeperBackupSchedule", "log", ", schedule: '@yearly', continuous: true, suspend: true");
    createSuspendedSchedule();
    resume();
    kubelet.awaitPod("nightly-storage-check");
    assertThat(backups()).isEmpty();

    kubelet.passStorageCheck("nightly");

    Eventually.passes(() -> assertThat(backups()).hasSize(1));
    var first = backups().getFirst();
    var task = taskOf(first);
    assertThat(task.resource().mode()).isEqualTo(BackupTask.Mode.TAKE);
    assertThat(task.keep().continuousSchedules()).containsExactly("log");
    complete(first);
    Eventually.passes(() -> assertThat(status().lastBackup()).isEqualTo(first));
    assertThat(status().firstBackupPending()).isNull();
    assertThat(backups()).containsExactly(first);
  }

  @Test
  void scheduleOfAnEarlierReleaseWaitsForItsTime() {
    createSuspendedSchedule();
    schedule().subresource("status").patch(MERGE, "{\"status\": {\"firstBackupPending\": null}}");

    resume();
    kubelet.passStorageCheck("nightly");

    awaitReady(
        ZookeeperBackupSchedule.class, "nightly", "True BackupsAsScheduled", Kstatus.CURRENT);
    assertThat(backups()).isEmpty();
  }

  private void restoreWithVelero(String name) {
    client
        .resource(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperBackup
            metadata:
              name: %s
              namespace: ns
              labels: {velero.io/restore-name: monday, zookeeper.quorate.dev/schedule: nightly}
            spec: {clusterRef: {name: zk}, storage: {s3: {bucket: backups}}}
            """
                .formatted(name))
        .create();
  }

  @Test
  void backupsFromVeleroLookForTheirFilesOneAtATime() throws Exception {
    restoreWithVelero("first");
    restoreWithVelero("second");

    Eventually.passes(() ->
        assertThat(condition(resource(ZookeeperBackup.class, "second"), "Ready"))
            .contains("False WaitingForCluster"));
    assertThat(kubelet.pod("second-backup")).isNull();

    kubelet.awaitPod("first-backup");
    complete("first");
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    assertThat(taskOf("second").resource().mode()).isEqualTo(BackupTask.Mode.REATTACH);
  }

  @Test
  void backupFromVeleroFindsItsFilesAndIsNotTheFirstBackupOfItsSchedule() throws Exception {
    createSuspendedSchedule();
    restoreWithVelero("old");
    assertThat(taskOf("old").resource().mode()).isEqualTo(BackupTask.Mode.REATTACH);
    complete("old");

    resume();

    Eventually.passes(() -> assertThat(backups()).hasSize(2));
  }

  @Test
  void importIsPassedToThePod() {
    create("ZookeeperBackup", "old", ", importExisting: true");

    var resource = taskOf("old").resource();

    assertThat(resource.mode()).isEqualTo(BackupTask.Mode.IMPORT);
    assertThat(resource.uid())
        .isEqualTo(resource(ZookeeperBackup.class, "old").getMetadata().getUid());
  }
}
