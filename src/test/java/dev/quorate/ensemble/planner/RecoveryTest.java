package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import dev.quorate.testing.RestoreTrials;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests in-place restores, and the recovery from one member after two of three volumes are lost.
 */
class RecoveryTest {
  private static final Ensemble RECOVERY_REQUESTED = Ensembles.of(3).recoverFrom(2).build();
  private static final Ensemble NO_REQUEST = Ensembles.three();

  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedStates lost() {
    return ObservedStates.healthy(3).electing().podMissing(1).podMissing(3);
  }

  private static ObservedStates stopped() {
    return lost().podMissing(2).replicas(0);
  }

  @Test
  void allPodsStopBeforeOneMemberStartsAlone() {
    assertThat(steps.nextSteps(NO_REQUEST, lost())).noneMatch(step -> step.startsWith("stop"));
    assertThat(steps.nextSteps(RECOVERY_REQUESTED, lost())).containsExactly("stop zk");
    assertThat(steps.nextSteps(RECOVERY_REQUESTED, lost().replicas(0)))
        .containsExactly("wait for Recovering");
    assertThat(steps.lastTopology().voterReplicas()).isZero();
    assertThat(steps.nextSteps(RECOVERY_REQUESTED, stopped()))
        .singleElement()
        .asString()
        .startsWith("2 pods for server.2=zk-1.")
        .doesNotContain("server.1", "server.3");
  }

  /** The annotation lets a pod recognize an outdated membership ConfigMap. */
  @Test
  void firstPodsKnowTheirHistory() {
    var begin =
        (Action.BeginHistory)
            steps.plan(RECOVERY_REQUESTED, stopped()).actions().stream()
                .filter(Action::isDisruptive)
                .findFirst()
                .orElseThrow();

    assertThat(begin.statefulSet().getSpec().getTemplate().getMetadata().getAnnotations())
        .containsEntry(
            Labels.HISTORY, RECOVERY_REQUESTED.requests().newHistory().orElseThrow().marker());
  }

  /** A decision based on the number of pods would consider two members lost. */
  @Test
  void servingEnsembleIsNotRecovered() {
    assertThat(steps.nextSteps(RECOVERY_REQUESTED, ObservedStates.healthy(3)))
        .containsExactly("wait for RecoveryRefused");
  }

  /** They may be serving clients although the operator cannot reach them. */
  @Test
  void unreachableMembersDoNotCountAsLost() {
    assertThat(
            steps.nextSteps(
                RECOVERY_REQUESTED,
                ObservedStates.healthy(3)
                    .readyButUnreachable(1)
                    .readyButUnreachable(2)
                    .readyButUnreachable(3)))
        .isNotEmpty()
        .noneMatch(step -> step.startsWith("stop"));
  }

  /** Their pods are not ready, but they keep serving the clients that they have. */
  @Test
  void fullMembersDoNotCountAsLost() {
    assertThat(
            steps.nextSteps(RECOVERY_REQUESTED, ObservedStates.healthy(3).full(1).full(2).full(3)))
        .isNotEmpty()
        .noneMatch(step -> step.startsWith("stop"));
  }

  /**
   * With a wrong key or a gap in the transaction log archive, stopping the members would cause an
   * outage.
   */
  @Test
  void membersStopOnlyForAVerifiedBackup() {
    var requested = RestoreTrials.DESIRED;
    var plan = steps.plan(requested, ObservedStates.healthy(3));
    assertThat(plan.actions())
        .noneMatch(Action::isDisruptive)
        .anyMatch(action -> action instanceof Action.Apply(Pod _));

    plan = steps.plan(requested, ObservedStates.healthy(3).object(RestoreTrials.failed(requested)));
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.blockers())
        .singleElement()
        .asString()
        .contains("BackupUnreadable", "backup nightly", "it is encrypted with another key");
    assertThat(steps.lastTopology().voterReplicas()).isEqualTo(3);

    var passed = RestoreTrials.passed(requested);
    assertThat(steps.nextSteps(requested, ObservedStates.healthy(3).object(passed)))
        .containsExactly("stop zk");
    assertThat(
            steps.nextSteps(RestoreTrials.of("weekly"), ObservedStates.healthy(3).object(passed)))
        .containsExactly("wait for RestorePending");
  }

  /**
   * A user who restores because of an outage must first of all learn why the restore does not
   * start.
   */
  @Test
  void unreadableBackupIsReportedDuringAnOutage() {
    var requested = RestoreTrials.DESIRED;
    assertThat(steps.nextSteps(requested, lost().object(RestoreTrials.failed(requested))))
        .contains("wait for BackupUnreadable")
        .noneMatch(step -> step.startsWith("stop"));
  }

  @Test
  void obsoleteTrialPodIsDeleted() {
    var old = ObservedStates.healthy(3).object(RestoreTrials.passed(RestoreTrials.DESIRED));
    for (var ensemble : List.of(NO_REQUEST, RestoreTrials.of("weekly"))) {
      assertThat(steps.plan(ensemble, old).actions())
          .contains(new Action.Prune("Pod", "zk-restore-trial", "uid-of-trial"));
    }
  }

  @Test
  void stoppedEnsembleIsRestoredFromTheBackup() {
    var requested = RestoreTrials.DESIRED;
    assertThat(steps.nextSteps(requested, stopped()))
        .singleElement()
        .asString()
        .startsWith("1 pods for");
    assertThat(steps.lastTopology().data().restoring()).isTrue();
  }

  private static ObservedStates restoredAlone() {
    var states = ObservedStates.healthy(1);
    var servers = states.build().quorum().config().ifKnown().orElseThrow().servers();
    return states
        .committed(new QuorumConfig(ObservedStates.EPOCH << 32, servers))
        .membership(
            Probed.known(
                Optional.of(
                    RecordedMemberships.of(servers, true, Optional.of("restore nightly"), false))));
  }

  @Test
  void scaleUpAfterAFinishedRestoreNeedsApproval() {
    assertThat(
            steps.nextSteps(
                Ensembles.of(3).ephemeral().requireApproval().build(),
                restoredAlone().pvcTemplates()))
        .singleElement()
        .asString()
        .startsWith("wait for WaitingForApproval");
  }

  @Test
  void onlyVoterIsNotDrainedWhileTheSpecAsksForMore() {
    steps.plan(Ensembles.of(3).requireApproval().build(), ObservedStates.healthy(1));
    assertThat(steps.lastTopology().maxUnavailable()).isZero();

    steps.plan(Ensembles.of(1).build(), ObservedStates.healthy(1));
    assertThat(steps.lastTopology().maxUnavailable()).isOne();
  }

  @Test
  void operatorCanStillRestartTheOnlyVoterBeforeAScaleUp() {
    assertThat(steps.nextStepsWithActualRevisions(NO_REQUEST, ObservedStates.healthy(1)))
        .containsExactly("evict zk-0");
    assertThat(steps.lastTopology().maxUnavailable()).isOne();
  }

  @Test
  void runningRestoreAddsTheSecondVoterWithoutApproval() {
    var ensemble = Ensembles.of(3).requireApproval().build();
    var state = restoredAlone().revision(PlannerFixture.revisions(ensemble).voters()).build();

    assertThat(steps.nextSteps(ensemble, state.withRecorded(new RecordedFacts(true, Map.of()))))
        .containsExactly("make 3 pods");
  }

  /** Kubernetes would delete the last copy of the data as soon as the pod has stopped. */
  @Test
  void survivorWithATerminatingPvcIsNotStopped() {
    var plan = steps.plan(RECOVERY_REQUESTED, lost().pvcTerminating(2));

    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.blockers())
        .first()
        .asString()
        .contains("RecoveryRefused", "kubectl zk backup", "--from zk-1");
  }

  @Test
  void terminatingPvcOfALostMemberDoesNotDelayTheRecovery() {
    var states = ObservedStates.healthy(3).electing().terminating(1).pvcTerminating(1);

    assertThat(steps.nextSteps(RECOVERY_REQUESTED, states)).containsExactly("stop zk");
  }

  @Test
  void correctedSpecDoesNotDeleteATerminatingPvcWithoutAQuorum() {
    var states = lost().crashLooping(2, 1, 9).at(ObservedStates.NOW.plusSeconds(600));
    assertThat(steps.nextStepsWithActualRevisions(NO_REQUEST, states))
        .containsExactly("delete zk-1");

    var plan = steps.planWithActualRevisions(NO_REQUEST, states.pvcTerminating(2));

    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.stage().message()).contains("(zk-1)", "terminating PVC");
  }

  /** Voters on nodes that are only cut off keep serving after their pod objects are deleted. */
  @Test
  void adviceForAStuckPodIsToPowerItsNodeOffFirst() {
    var states = ObservedStates.healthy(3).electing().terminating(1).replicas(0);

    assertThat(steps.plan(RECOVERY_REQUESTED, states).stage().message())
        .contains("power the machine off")
        .doesNotContain("delete the Node");
  }

  /** No member would start again until the pod on a lost node is gone, and zk-0 can run. */
  @Test
  void servingMembersDoNotStopForARestoreThatCouldNotContinue() {
    var requested = RestoreTrials.DESIRED;
    for (var states :
        List.of(
            ObservedStates.healthy(3).leader(2).pending(1, "Unschedulable"),
            ObservedStates.healthy(3).leader(2).terminating(3),
            ObservedStates.healthy(3).leader(2).unreachable(3))) {
      var plan = steps.plan(requested, states.object(RestoreTrials.passed(requested)));

      assertThat(plan.actions()).noneMatch(Action::isDisruptive);
      assertThat(plan.blockers().toString()).contains("RestorePending", "MemberMissing.md");
    }
  }

  @Test
  void restoreWaitsNeitherForAnotherStoppedMemberNorDuringAnOutage() {
    var requested = RestoreTrials.DESIRED;
    for (var states :
        List.of(
            ObservedStates.healthy(3).leader(2).pending(3, "Unschedulable"),
            ObservedStates.healthy(3).leader(2).crashLooping(3, 1, 9),
            lost())) {
      assertThat(steps.nextSteps(requested, states.object(RestoreTrials.passed(requested))))
          .containsExactly("stop zk");
    }
  }
}
