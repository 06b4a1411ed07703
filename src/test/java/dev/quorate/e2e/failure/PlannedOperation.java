package dev.quorate.e2e.failure;

import dev.quorate.prometheus.AlertVerdict;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;

/** The operations of {@link AlertsE2E} during which no critical alert may fire. */
enum PlannedOperation {
  ROLLING_RESTART,
  UPGRADE,
  WAIT_FOR_WINDOW,
  SCALE,
  RESTORE,
  STOP,
  DRAIN;

  void perform(MonitoredEnsemble ensemble) {
    switch (this) {
      case ROLLING_RESTART ->
          ensemble.runCli("restart", ensemble.name(), "--wait", "--timeout=10m");
      case UPGRADE -> ensemble.change("{\"version\": \"3.9.7\"}");
      case WAIT_FOR_WINDOW -> waitForWindow(ensemble);
      case SCALE ->
          List.of(ensemble.voters() + 2, ensemble.voters())
              .forEach(voters -> ensemble.change("{\"replicas\": %d}".formatted(voters)));
      case RESTORE -> restore(ensemble);
      case STOP -> stop(ensemble);
      case DRAIN -> drain(ensemble);
    }
    ensemble.zk().awaitReady();
  }

  private static void waitForWindow(MonitoredEnsemble ensemble) {
    int closedHour = (LocalTime.now(ZoneOffset.UTC).getHour() + 12) % 24;
    ensemble
        .zk()
        .patchSpec(
            """
            {"rollout": {"windows": [{"schedule": "0 %d * * *", "duration": "1h"}]}, "config": {"snapCount": "50000"}}
            """
                .formatted(closedHour));
    ensemble.await(
        "the change has waited for long enough to page",
        () ->
            ensemble.zk().resource().get().getStatus().blocked().stream()
                .anyMatch(blocker ->
                    blocker.reason().equals("WaitingForWindow")
                        && Instant.parse(blocker.since())
                            .plus(AlertVerdict.OUTAGE)
                            .isBefore(Instant.now())));
    ensemble.change("{\"rollout\": null, \"config\": null}");
  }

  private static void restore(MonitoredEnsemble ensemble) {
    var name = ensemble.name();
    ensemble
        .zk()
        .apply(
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %1$s-backups}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperBackup
            metadata: {name: %1$s}
            spec: {clusterRef: {name: %1$s}, storage: {claimName: %1$s-backups}}
            """
                .formatted(name));
    ensemble.cluster().kubectl("wait", "--for=condition=Ready", "--timeout=5m", "zkbackup/" + name);
    ensemble.change(
        "{\"restoreFrom\": {\"storage\": {\"claimName\": \"%s-backups\"}}}".formatted(name));
    ensemble.runCli("restore", name, "--backup", name, "--yes");
  }

  private static void stop(MonitoredEnsemble ensemble) {
    var start = Instant.now();
    ensemble.zk().patchSpec("{\"stopped\": true}");
    ensemble.await(
        "a pause that is long enough to page",
        () ->
            ensemble.judgeSince(start).longestPause().duration().compareTo(AlertVerdict.OUTAGE)
                > 0);
    ensemble.change("{\"stopped\": false}");
  }

  /**
   * Sends the request of a drain for the leader. The node is not cordoned, because the member's
   * local volume could not move, and other ensembles are using the node.
   */
  private static void drain(MonitoredEnsemble ensemble) {
    var zk = ensemble.zk();
    var leader = zk.leader();
    var before = zk.uids();
    ensemble.await("the eviction", () -> zk.evict(leader).exitCode() == 0);
    ensemble.await("a new pod", () -> !before.containsAll(zk.uids()));
  }
}
