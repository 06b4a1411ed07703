package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.TimeRangeStatus;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperBackupScheduleStatus;
import dev.quorate.backup.task.ArchiveCoverage;
import dev.quorate.model.Reason;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kstatus;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the log pods, conditions, warnings and metrics of a backup schedule. */
@Tag("slow")
class ScheduleControllerTest extends BackupControllersTestBase {
  @Test
  void scheduleReportsWhetherItsLogIsArchived() throws Exception {
    startContinuousSchedule();
    completeFirstBackup();
    awaitReady(
        ZookeeperBackupSchedule.class, "nightly", "True BackupsAsScheduled", Kstatus.CURRENT);
    awaitLog("False LogNotStored");
    kubelet.setPodStatus("nightly-log", podStatus(true));
    awaitLog("True LogStored");
    kubelet.setPodStatus("nightly-log", podStatus(false));
    awaitLog("False LogNotStored");

    clockOffset = Duration.ofMinutes(11);
    kubelet.setPodStatus("nightly-log", podStatus(false).strip() + ", message: another look");
    awaitReady(ZookeeperBackupSchedule.class, "nightly", "False LogNotStored", Kstatus.IN_PROGRESS);
  }

  /** The pod stays ready for two minutes, in which the user may delete the only other copy. */
  @Test
  void scheduleWarnsAtOnceAboutUnstoredWritesOfADeletedEnsemble() {
    startContinuousSchedule();
    kubelet.setPodStatus("nightly-log", podStatus(true));
    awaitLog("True LogStored");

    ensembles.remove(NAMESPACE, "zk");

    awaitLog("False LogNotStored");
    assertThat(scheduleStatus().conditions())
        .filteredOn(condition -> List.of("Ready", "LogStored").contains(condition.type()))
        .hasSize(2)
        .allSatisfy(condition -> assertThat(condition.message()).contains("pod nightly-log"));
  }

  /** Lets the log pod report ranges that start at these hours, with a gap between them. */
  private void reportRanges(int... hours) {
    var ranges = new ArrayList<ArchiveCoverage.Range>();
    for (int hour : hours) {
      var from = Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofHours(hour));
      ranges.add(
          new ArchiveCoverage.Range(
              from, hour == hours[hours.length - 1] ? null : from.plusSeconds(1800)));
    }
    podLog = List.of(new ArchiveCoverage(now(), ranges, hours.length > 1).toLogMessage());
    kubelet.setPodStatus("nightly-log", podStatus(true));
    Eventually.passes(() ->
        assertThat(Serialization.asJson(scheduleStatus().conditions()))
            .contains("restorable: " + ranges.getFirst().from(), ranges.getLast().from() + " to"));
  }

  private ZookeeperBackupScheduleStatus scheduleStatus() {
    return resource(ZookeeperBackupSchedule.class, "nightly").getStatus();
  }

  private List<String> gapWarnings() {
    return notifications.stream()
        .map(notification -> notification.occurrence().clusterEvent())
        .filter(event -> event.reason() == Reason.LOG_GAP)
        .map(event -> event.type() + ": " + event.message())
        .toList();
  }

  private void startContinuousSchedule() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    create("ZookeeperBackupSchedule", "nightly", ", schedule: '@daily', continuous: true");
    kubelet.awaitPod("nightly-log");
    kubelet.passStorageCheck("nightly");
  }

  private Optional<String> continuity() {
    return condition(resource(ZookeeperBackupSchedule.class, "nightly"), "LogContinuous");
  }

  @Test
  void scheduleWarnsOncePerGapAndKeepsItsRangesWithoutAReport() {
    startContinuousSchedule();
    kubelet.setPodStatus("nightly-log", podStatus(true));
    awaitLog("True LogStored");
    assertThat(continuity()).as("a pod of an older image reports nothing").isEmpty();
    reportRanges(1);
    assertThat(continuity()).contains("True LogContinuous");

    reportRanges(1, 2);
    assertThat(continuity()).contains("False LogGap");
    assertThat(scheduleStatus().restorable())
        .containsExactly(
            new TimeRangeStatus("2026-01-01T01:00:00Z", "2026-01-01T01:30:00Z"),
            new TimeRangeStatus("2026-01-01T02:00:00Z", null));
    podLog = List.of();
    kubelet.setPodStatus("nightly-log", podStatus(false));
    awaitLog("False LogNotStored");
    assertThat(continuity()).contains("False LogGap");
    assertThat(Instant.parse(scheduleStatus().restorable().getLast().to())).isBefore(now());

    reportRanges(0, 2);
    assertThat(scheduleStatus().restorable().getLast().to()).isNull();
    reportRanges(2, 3);
    reportRanges(3);
    awaitReady(
        ZookeeperBackupSchedule.class, "nightly", "True BackupsAsScheduled", Kstatus.CURRENT);
    assertThat(continuity()).contains("True LogContinuous");
    assertThat(gapWarnings())
        .satisfiesExactly(
            first -> assertThat(first).startsWith("Warning").contains("before 2026-01-01T02:00"),
            second -> assertThat(second).contains("before 2026-01-01T03:00"));
  }

  /** The readiness of a service mesh sidecar must have no effect. */
  private static String podStatus(boolean isBackupReady) {
    return """
    phase: Running,
    conditions: [{type: Ready, status: 'False', lastTransitionTime: '%s'}],
    containerStatuses: [{name: mesh, ready: false}, {name: backup, ready: %s, state: {running: {}}}]
    """
        .formatted(Instant.now(), isBackupReady);
  }

  private void awaitLog(String status) {
    Eventually.passes(() ->
        assertThat(condition(resource(ZookeeperBackupSchedule.class, "nightly"), "LogStored"))
            .contains(status));
  }

  /** Otherwise a release that contains such a schedule waits until its timeout. */
  @Test
  void suspendedAndInvalidSchedulesHaveAFinalKstatus() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    create("ZookeeperBackupSchedule", "paused", ", schedule: 0 1 * * *, suspend: true");
    create("ZookeeperBackupSchedule", "wrong", ", schedule: 0 1 30 2 *, continuous: true");
    awaitReady(ZookeeperBackupSchedule.class, "paused", "True BackupsSuspended", Kstatus.CURRENT);
    awaitReady(ZookeeperBackupSchedule.class, "wrong", "False InvalidSpec", Kstatus.FAILED);
    assertThat(client.pods().inNamespace(NAMESPACE).withName("wrong-log").get()).isNotNull();
  }

  @Test
  void invalidScheduleIsOverdueUnlessItIsSuspended() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    create("ZookeeperBackupSchedule", "nightly", ", schedule: '@daily'");
    Eventually.passes(() -> assertThat(overdue()).containsExactly(0.0));

    edit("nightly", "{\"timeZone\": \"Europe/Berln\"}");
    awaitReady(ZookeeperBackupSchedule.class, "nightly", "False InvalidSpec", Kstatus.FAILED);
    assertThat(overdue()).containsExactly(1.0);

    edit("nightly", "{\"suspend\": true}");
    Eventually.passes(() -> assertThat(overdue()).isEmpty());
  }

  private List<Double> overdue() {
    return gauge("quorate_backup_overdue");
  }

  private void edit(String schedule, String spec) {
    client
        .resources(ZookeeperBackupSchedule.class)
        .inNamespace(NAMESPACE)
        .withName(schedule)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": %s}".formatted(spec));
  }

  @Test
  void logPodIsDeletedOnlyAfterTheLastMemberOfAStoppedEnsemble() {
    startContinuousSchedule();
    var stopped = Ensembles.of(3).stopped().build();
    var last = ObservedStates.healthy(3).replicas(0).podMissing(1).podMissing(2).terminating(3);

    EnsembleCacheFixture.reconcile(ensembles, stopped, last);
    awaitReady(ZookeeperBackupSchedule.class, "nightly", "True BackupsSuspended", Kstatus.CURRENT);
    assertThat(kubelet.pod("nightly-log").isMarkedForDeletion()).isFalse();

    EnsembleCacheFixture.reconcile(ensembles, stopped, last.podMissing(3));
    Eventually.holds(
        "the log pod is deleted", () -> kubelet.pod("nightly-log").isMarkedForDeletion());
  }

  @Test
  void recentTargetTimeOfANewEnsembleRequestsALogUploadFromItsSource() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    create("ZookeeperBackupSchedule", "nightly", ", schedule: '@daily', continuous: true");
    awaitLog("False LogNotStored");
    restoreIntoNewEnsemble("ns/zk", now().minusSeconds(600));
    restoreIntoNewEnsemble("ns/other", now());
    kubelet.awaitPod("nightly-log");
    kubelet.setPodStatus("nightly-log", podStatus(true));
    awaitLog("True LogStored");
    assertThat(uploadRequests).isEmpty();

    restoreIntoNewEnsemble("ns/zk", now());

    Eventually.passes(() -> assertThat(uploadRequests).containsOnly("zk"));
  }

  private void restoreIntoNewEnsemble(String path, Instant until) {
    var storage = EnsembleCacheFixture.readOnlyBucket(path);
    var restore =
        new RestoreSource(
            new JobImage("quorate:1", List.of()), Optional.empty(), Optional.of(until), storage);
    var cached =
        EnsembleCacheFixture.of(
            Ensembles.of(3).restore(restore).build(), ObservedStates.healthy(3));
    ensembles.put(
        new ResourceID("copy", NAMESPACE),
        cached.find(new ResourceID("zk", NAMESPACE)).orElseThrow());
  }
}
