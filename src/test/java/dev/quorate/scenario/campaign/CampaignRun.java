package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.ClusterUser;
import dev.quorate.scenario.MemberQueries;
import dev.quorate.testing.StatusHistory;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the steps of one sequence under client load, and checks what must hold for any sequence.
 */
final class CampaignRun implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CampaignRun.class);

  private final CampaignPlatform cluster;
  private final ClusterUser user;
  private final MemberQueries members;
  private final CampaignClients clients;
  private final CampaignRunbooks runbooks;
  private final CampaignAdministrator administrator;
  private final CampaignDisasters disasters;
  private final StatusHistory statuses;
  private CampaignSpec spec;
  private Instant settledAt = Instant.now();
  private int allowedEvictions;
  private int maxMembers;
  private Instant firstFault = Instant.MAX;

  CampaignRun(CampaignPlatform cluster, CampaignSpec spec) {
    this.cluster = cluster;
    this.spec = spec;
    user = new ClusterUser(cluster);
    members = new MemberQueries(cluster.client(), ZK);
    clients = new CampaignClients(cluster);
    runbooks = new CampaignRunbooks(cluster);
    administrator = new CampaignAdministrator(cluster, runbooks);
    disasters = new CampaignDisasters(cluster, administrator);
    statuses = new StatusHistory(user.resource(ZK));
    maxMembers = spec.members();
  }

  /** Returns the spec after the last step. */
  CampaignSpec perform(List<CampaignStep> steps) throws Exception {
    if (cluster.checksAlerts()) {
      try (var alerts = new CampaignAlerts(cluster)) {
        alerts.awaitMonitored();
        performAndCheck(steps);
        alerts.assertMatch(clients.pauses(), firstFault, settledAt);
      }
    } else {
      performAndCheck(steps);
    }
    return spec;
  }

  private void performAndCheck(List<CampaignStep> steps) throws Exception {
    clients.start();
    for (var step : steps) {
      if (!step.mayOverlap()) {
        settle();
      }
      if (step.isFault() && !hasFault()) {
        assertNoCriticalProblem();
        firstFault = Instant.now();
      }
      spec = step.applyTo(spec);
      maxMembers = Math.max(maxMembers, spec.members());
      allowedEvictions += step.restartsPerMember();
      LOG.info("performing {}", step);
      perform(step);
      cluster.awaitReconciles(2);
    }
    settle();
    LOG.info("checking the writes");
    clients.stop();
    clients.assertNoWriteIsLost();
    clients.assertAllMembersHaveTheSameData();
    runbooks.assertAllCommandsWorked();
    cluster.awaitReconcilesWithoutWrites(2);
    if (!hasFault()) {
      assertNoCriticalProblem();
    }
    assertThat(statuses.statuses())
        .noneMatch(status -> status.toString().contains("UnexpectedError"))
        .noneMatch(status -> String.valueOf(status.problems()).contains("DataDivergence"));
  }

  private boolean hasFault() {
    return firstFault.isBefore(Instant.MAX);
  }

  private void assertNoCriticalProblem() {
    assertThat(
            statuses.statuses().stream()
                .flatMap(status -> Stream.ofNullable(status.problems()))
                .flatMap(List::stream))
        .as("critical problems without a fault")
        .noneMatch(problem -> problem.level().equals("Critical"));
  }

  /**
   * Waits until the operator has finished, and checks that it has restarted no member without need.
   */
  private void settle() {
    administrator.awaitFinished(spec);
    assertThat(cluster.evictionsSince(settledAt))
        .as("evictions")
        .isLessThanOrEqualTo((long) allowedEvictions * maxMembers);
    settledAt = Instant.now();
    allowedEvictions = 0;
    maxMembers = spec.members();
  }

  private void perform(CampaignStep step) throws Exception {
    switch (step) {
      case SCALE_UP, SCALE_DOWN, TOGGLE_OBSERVER, TOGGLE_TLS, TOGGLE_SASL, TOGGLE_SETTING ->
          user.apply(spec.manifest());
      case INVALID_EDIT -> applyAndRevert(spec.invalidManifest(), "Stalled", "True InvalidSpec");
      case MISSING_IMAGE ->
          applyAndRevert(
              spec.manifest("image: localhost/missing:3.9.6"), "Stalled", "True ImageUnavailable");
      case PAUSE -> applyAndRevert(spec.manifest("paused: true"), "Paused", "True Paused");
      case STOP -> withoutClients(this::stopAndStart);
      case RESTART_COMMAND -> administrator.interruptAndRepeat("restart", ZK);
      case REPLACE_COMMAND -> replaceLeader();
      case RESTORE_COMMAND -> withoutClients(this::restoreOverLaterWrite);
      case KILL_OPERATOR -> cluster.restartOperator();
      case LOSE_STATUS ->
          user.resource(ZK)
              .subresource("status")
              .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":null}");
      case RECREATE_ORPHANED -> recreateAroundRunningPods();
      case RECREATE_FROM_PVCS -> withoutClients(this::recreateFromPvcs);
      case KILL_LEADER -> cluster.kill(List.of(members.awaitLeader()));
      case FREEZE_MEMBER -> freezeLeader();
      case FREEZE_TWO_MEMBERS -> new CampaignFreeze(cluster, spec).run();
      case FREEZE_MAJORITY -> duringOutage(() -> disasters.freezeMajority(spec));
      case LOSE_MEMBER_DATA -> loseData(List.of(members.awaitLeader()));
      case LOSE_MAJORITY -> duringOutage(this::loseMajority);
      case LOSE_ALL_DATA -> duringOutage(this::loseAllData);
      case CORRUPT_DATA -> corruptLeader();
      case CRASH_LAST_COPY -> duringOutage(() -> disasters.crashLastCopy(spec));
      case CRASH_ALL -> duringOutage(() -> disasters.crashAll(spec));
      case RECOVER_FROM_DAMAGED -> duringOutage(() -> disasters.recoverFromDamagedMember(spec));
      case REBOOT_NODE, POWER_OFF_NODE, DISCONNECT_NODE, DRAIN_NODE -> failNode(step);
      case STALE_CACHE, TRUNCATE_LOG, FLIP_BIT, PARTITION_FOLLOWERS -> cluster.inject(step);
    }
  }

  private void applyAndRevert(String manifest, String condition, String value) {
    user.apply(manifest);
    user.awaitCondition(ZK, condition, value);
    administrator.investigateProblems();
    user.apply(spec.manifest());
  }

  /** Stops the clients, because the step makes the ensemble unavailable on purpose. */
  private void withoutClients(Outage outage) throws Exception {
    clients.stop();
    outage.run();
    administrator.awaitFinished(spec);
    clients.start();
  }

  /** Unlike a planned outage, this one must page if it lasts. */
  private void duringOutage(Outage fault) throws Exception {
    withoutClients(() -> {
      try (var _ = clients.measureOutage()) {
        fault.run();
        administrator.awaitFinished(spec);
      }
    });
  }

  private interface Outage {
    void run() throws Exception;
  }

  private void stopAndStart() {
    user.apply(spec.manifest("stopped: true"));
    cluster.await("all pods have stopped", () -> members.pods().isEmpty());
    user.apply(spec.manifest());
  }

  private void replaceLeader() {
    administrator.interruptAndRepeat("replace", ZK, "--member", members.awaitLeader(), "--yes");
  }

  private void restoreOverLaterWrite() throws Exception {
    var backup = administrator.backUp();
    var laterWrite = clients.writeOnce();
    administrator.restore(spec, backup);
    assertThat(clients.exists(laterWrite)).as("a write after the backup").isFalse();
  }

  /** Includes the annotations with the requests that have run, as Git or a backup tool would. */
  private String saveManifest() {
    var annotations = user.resource(ZK).get().getMetadata().getAnnotations();
    var json = cluster.client().getKubernetesSerialization().asJson(annotations);
    return spec.manifest().replace("metadata:", "metadata:\n  annotations: " + json);
  }

  private void recreateAroundRunningPods() {
    var saved = saveManifest();
    var pods = members.uids();
    user.resource(ZK).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
    cluster.await("the resource is gone", () -> user.resource(ZK).get() == null);
    user.apply(saved);
    administrator.awaitFinished(spec);
    assertThat(members.uids()).as("pods").isEqualTo(pods);
  }

  private void recreateFromPvcs() {
    var saved = saveManifest();
    user.delete(ZK);
    user.apply(saved);
  }

  private void freezeLeader() throws Exception {
    long epoch = members.epoch();
    try (var _ = cluster.freeze(members.awaitLeader())) {
      cluster.await("another leader", () -> members.hasLeaderAfterEpoch(epoch));
      administrator.investigateProblems();
    }
  }

  private void corruptLeader() throws Exception {
    if (spec.isRedundant()) {
      // A leader serves for some seconds after SIGTERM, and the ensemble would still look settled.
      long epoch = members.epoch();
      cluster.inject(CampaignStep.CORRUPT_DATA);
      cluster.await("another leader", () -> members.hasLeaderAfterEpoch(epoch));
      return;
    }
    duringOutage(() -> {
      var backup = administrator.backUp();
      cluster.inject(CampaignStep.CORRUPT_DATA);
      administrator.tryToRepairOnlyVoter();
      administrator.restore(spec, backup);
    });
  }

  private void loseData(List<String> pods) {
    cluster.loseData(pods, spec.isPersistent());
  }

  /** The survivor has neither the lowest nor the highest ordinal, and has every write. */
  private void loseMajority() {
    loseData(Stream.of("zk-0", "zk-2", "zk-3").limit(spec.voters() / 2 + 1).toList());
    administrator.followRecoveryAdvice(spec);
  }

  private void loseAllData() throws Exception {
    if (spec.isPersistent()) {
      var backup = administrator.backUp();
      loseData(members.pods());
      administrator.assertRecoveryIsRefused();
      administrator.restore(spec, backup);
    } else {
      formAgainAfter(() -> loseData(members.pods()));
    }
  }

  /** Expects that the operator reports the loss of all ephemeral data, and starts without it. */
  private void formAgainAfter(Outage loss) throws Exception {
    var before = user.status(ZK).orElseThrow().formed();
    loss.run();
    cluster.await(
        () -> assertThat(user.status(ZK).orElseThrow().formed()).isNotNull().isNotEqualTo(before));
    user.awaitEvents(ZK, "EphemeralDataLost");
    clients.forgetWrites();
  }

  private void failNode(CampaignStep step) throws Exception {
    var fault = new CampaignNodeFault(cluster, administrator, step, spec);
    if (fault.losesAllData()) {
      duringOutage(() -> formAgainAfter(() -> fault.run(() -> {})));
    } else if (fault.causesOutage()) {
      duringOutage(() -> fault.run(() -> {}));
    } else {
      fault.run(clients::awaitWrite);
    }
  }

  @Override
  public void close() {
    statuses.close();
    clients.close();
  }
}
