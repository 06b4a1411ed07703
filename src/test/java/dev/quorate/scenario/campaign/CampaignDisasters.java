package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.prometheus.AlertVerdict;
import dev.quorate.scenario.ClusterUser;
import dev.quorate.scenario.MemberQueries;
import dev.quorate.testing.StatusHistory;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** The steps of a campaign in which members that do not serve have the only copies of the data. */
final class CampaignDisasters {
  /** The start script reports an empty volume with this code, and then joins the ensemble. */
  private static final int EMPTY_VOLUME_EXIT = 47;

  private final CampaignPlatform cluster;
  private final CampaignAdministrator administrator;
  private final ClusterUser user;
  private final MemberQueries members;

  CampaignDisasters(CampaignPlatform cluster, CampaignAdministrator administrator) {
    this.cluster = cluster;
    this.administrator = administrator;
    user = new ClusterUser(cluster);
    members = new MemberQueries(cluster.client(), ZK);
  }

  /** Kills the last member with ephemeral data, whose pod still shows that it was once empty. */
  void crashLastCopy(CampaignSpec spec) {
    var survivor = "zk-1";
    cluster.loseData(List.of(survivor), false);
    administrator.awaitFinished(spec);
    assertWasOnceEmpty(survivor);
    cluster.loseData(members.pods().stream().filter(pod -> !pod.equals(survivor)).toList(), false);
    administrator.awaitRecoveryAdvice();
    assertNoDataLossIsReported(() -> {
      crash(List.of(survivor));
      administrator.followRecoveryAdvice(spec);
      administrator.awaitFinished(spec);
    });
  }

  /** Kills all servers at once. Ephemeral voters have been replaced before, and were once empty. */
  void crashAll(CampaignSpec spec) {
    if (!spec.isPersistent() && spec.isRedundant()) {
      administrator.succeed("restart", ZK, "--wait", "--timeout=10m");
      administrator.awaitFinished(spec);
      voters(spec).forEach(this::assertWasOnceEmpty);
    }
    assertNoDataLossIsReported(() -> {
      crash(members.pods());
      administrator.awaitFinished(spec);
    });
  }

  /** Recovers from a member that cannot start, and then from the only intact voter. */
  void recoverFromDamagedMember(CampaignSpec spec) throws Exception {
    var intact = "zk-0";
    var damaged = "zk-2";
    var lost = voters(spec).stream().filter(pod -> !List.of(intact, damaged).contains(pod));
    // Without a quorum, no member copies the data, and the operator repairs none.
    try (var _ = cluster.freeze(damaged)) {
      cluster.loseData(lost.toList(), true);
      cluster.damageFiles(damaged);
      cluster.kill(List.of(damaged));
    }
    user.awaitCondition(ZK, "QuorumAvailable", "False QuorumLost");
    var before = uid(damaged);
    user.annotate(ZK, Labels.RECOVER_FROM, damaged + " " + Instant.now());
    cluster.await(
        damaged + " keeps crashing in a new pod",
        () -> !uid(damaged).equals(before) && server(damaged).getRestartCount() > 1);
    administrator.succeed("recover", ZK, "--from", intact, "--yes");
  }

  /** Freezes a majority of the voters for so long that an alert must fire. */
  void freezeMajority(CampaignSpec spec) throws Exception {
    freezeForAnOutage(voters(spec).subList(0, spec.voters() / 2 + 1));
  }

  private void freezeForAnOutage(List<String> pods) throws Exception {
    if (pods.isEmpty()) {
      // The duration is part of the fault.
      Thread.sleep(AlertVerdict.OUTAGE);
      return;
    }
    try (var _ = cluster.freeze(pods.getFirst())) {
      freezeForAnOutage(pods.subList(1, pods.size()));
    }
  }

  private static List<String> voters(CampaignSpec spec) {
    return IntStream.range(0, spec.voters()).mapToObj(ordinal -> "zk-" + ordinal).toList();
  }

  private void assertWasOnceEmpty(String pod) {
    assertThat(server(pod).getLastState().getTerminated())
        .as("the last exit of %s", pod)
        .hasFieldOrPropertyWithValue("exitCode", EMPTY_VOLUME_EXIT);
  }

  /** Kills the servers, and waits until they run again in the same pods. */
  private void crash(List<String> pods) {
    var uids = pods.stream().map(this::uid).toList();
    var restarts = pods.stream().map(pod -> server(pod).getRestartCount()).toList();
    cluster.kill(pods);
    for (int i = 0; i < pods.size(); i++) {
      var pod = pods.get(i);
      var before = uids.get(i);
      int count = restarts.get(i);
      cluster.await(
          pod + " runs again",
          () ->
              !uid(pod).equals(before)
                  || (server(pod).getRestartCount() > count
                      && server(pod).getState().getRunning() != null));
      assertThat(uid(pod)).as("the pod of %s, which has data", pod).isEqualTo(before);
    }
  }

  private void assertNoDataLossIsReported(Runnable fault) {
    try (var history = new StatusHistory(user.resource(ZK))) {
      fault.run();
      assertThat(history.statuses())
          .as("statuses that report a loss of all data")
          .isNotEmpty()
          .noneMatch(
              status -> status.formed() == null || status.toString().contains("EphemeralDataLost"));
    }
  }

  private Pod pod(String name) {
    return cluster.client().pods().withName(name).require();
  }

  private String uid(String pod) {
    return pod(pod).getMetadata().getUid();
  }

  private ContainerStatus server(String pod) {
    return pod(pod).getStatus().getContainerStatuses().getFirst();
  }
}
