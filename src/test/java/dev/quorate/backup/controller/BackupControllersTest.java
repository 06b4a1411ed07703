package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.backup.task.BackupStep;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kstatus;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a backup creates its pods, and what its status reports about them. */
@Tag("slow")
class BackupControllersTest extends BackupControllersTestBase {
  @Test
  void statusShowsTheLatestStepOfTheBackupPod() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.of(3).build(), ObservedStates.healthy(3));
    create("ZookeeperBackup", "now", "");
    kubelet.awaitPod("now-backup");
    podLog =
        List.of(
            "INFO BackupProgress: " + BackupStep.COPY.toLogMessage("5 znodes so far"),
            "INFO BackupProgress: " + BackupStep.WRITE.toLogMessage("120MiB so far"),
            "WARN Learner: something else");

    kubelet.setPodStatus(
        "now-backup", "phase: Running, containerStatuses: [{name: backup, state: {running: {}}}]");

    Eventually.passes(() ->
        assertThat(resource(ZookeeperBackup.class, "now").getStatus().conditions())
            .extracting(Condition::message)
            .contains("pod now-backup is at step 3 of 5, writing the backup file: 120MiB so far"));
  }

  /** One member is down and the ensemble is paused, which can last for weeks. */
  @Test
  void backupIsRetriedAfterAnInterruptionButNotAfterItsOwnFailure() throws Exception {
    var paused = Ensembles.of(3).paused().build();
    EnsembleCacheFixture.reconcile(ensembles, paused, ObservedStates.healthy(3).unreachable(3));
    create("ZookeeperBackup", "now", "");
    awaitReady(ZookeeperBackup.class, "now", "False WaitingForCluster", Kstatus.IN_PROGRESS);
    clockOffset = Duration.ofMinutes(6);
    kubelet.awaitPod("now-backup");
    clockOffset = Duration.ofMinutes(8);
    client.pods().inNamespace(NAMESPACE).withName("now-backup").delete();
    kubelet.terminatePod("now-backup", 143, "");
    kubelet.awaitPod("now-backup-r2");
    kubelet.terminatePod(
        "now-backup-r2",
        0,
        """
        {"manifest": {"cluster": "ns/zk", "uid": "u", "taken": "2099-01-01T00:00:00Z", "zxid": "1", "nodes": 7, "size": 9},
         "found": false, "removed": [], "undeleted": "AccessDenied", "warning": "a counter is high"}
        """);
    awaitReady(ZookeeperBackup.class, "now", "True BackupCompleted", Kstatus.CURRENT);
    var done = resource(ZookeeperBackup.class, "now").getStatus();
    assertThat(Instant.parse(done.taken())).isBefore(now());
    assertThat(done.conditions().getFirst().message())
        .contains(
            "the clock of node node-1 is wrong",
            "could not be deleted: AccessDenied",
            "warning: a counter is high");

    create("ZookeeperBackup", "never", "");
    clockOffset = Duration.ofMinutes(16);
    kubelet.awaitPod("never-backup");
    kubelet.terminatePod("never-backup", 1, "{\"failure\": \"no such bucket\"}");
    awaitReady(ZookeeperBackup.class, "never", "False BackupFailed", Kstatus.FAILED);
    // Sidecars would otherwise keep running for hours, and the pod's log is still needed.
    Eventually.passes(() ->
        assertThat(kubelet.pod("never-backup").getSpec().getActiveDeadlineSeconds()).isEqualTo(1));
  }

  @Test
  void divergentDataStopsRetentionAndADivergentLeaderStopsTheBackup() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    clockOffset = Duration.ofDays(1);
    create("ZookeeperBackupSchedule", "nightly", ", schedule: '0 1 * * *'");
    Eventually.passes(() -> assertThat(kubelet.retentionOfPods()).containsExactly(true));

    ensembles.setDataVerdicts(_ -> Verdict.MEMBER_DIVERGED);
    Eventually.passes(() -> assertThat(kubelet.retentionOfPods()).containsExactly(false));

    ensembles.setDataVerdicts(_ -> Verdict.LEADER_DIVERGED);
    create("ZookeeperBackup", "now", "");
    awaitReady(ZookeeperBackup.class, "now", "False WaitingForCluster", Kstatus.IN_PROGRESS);
    Eventually.passes(() -> assertThat(kubelet.retentionOfPods()).isEmpty());
  }

  private Map<String, Quantity> requests(String pod) {
    return kubelet.pod(pod).getSpec().getContainers().getFirst().getResources().getRequests();
  }

  /**
   * Only a pod that replaces an evicted one requests storage, so that a backup that fits continues
   * to fit.
   */
  @Test
  void replacementOfAnEvictedPodRequestsEphemeralStorage() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    create("ZookeeperBackup", "now", "");
    kubelet.awaitPod("now-backup");
    assertThat(requests("now-backup")).doesNotContainKey("ephemeral-storage");

    clockOffset = Duration.ofMinutes(2);
    kubelet.setPodStatus(
        "now-backup",
        "phase: Failed, reason: Evicted, message: 'The node was low on resource: ephemeral-storage.',"
            + " conditions: [{type: DisruptionTarget, status: 'True'}]");
    kubelet.awaitPod("now-backup-r2");
    assertThat(requests("now-backup-r2"))
        .containsEntry("ephemeral-storage", new Quantity("134217728"));
  }

  @Test
  void backupWaitsWhileTheOperatorCannotReadItsOwnPod() {
    imageFailure = Optional.of("connection reset");
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    create("ZookeeperBackup", "now", "");
    awaitReady(ZookeeperBackup.class, "now", "False WaitingForCluster", Kstatus.IN_PROGRESS);
    assertThat(resource(ZookeeperBackup.class, "now").getStatus().conditions().getFirst().message())
        .contains("connection reset");

    imageFailure = Optional.empty();
    EnsembleCacheFixture.reconcile(
        ensembles, Ensembles.of(3).paused().build(), ObservedStates.healthy(3));

    kubelet.awaitPod("now-backup");
  }
}
