package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.health.EphemeralData;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ephemeral data is given up only after every member has confirmed that it has none. */
class EphemeralDataLossTest {
  private static final int KILLED = 137;
  private static final int DISK_WIPED = 47;
  private static final int CONFIRMED_EMPTY = 48;
  private static final Ensemble EPHEMERAL = Ensembles.of(3).ephemeral().build();
  private static final Ensemble RECOVERING = Ensembles.of(3).ephemeral().recoverFrom(1).build();

  private final PlannerFixture planner = new PlannerFixture();

  /** Each pod has restarted once with an empty disk, and its server is looking for a leader. */
  private static ObservedStates afterReplacementOfAllPods() {
    var states = ObservedStates.healthy(3).pvcTemplates().electing();
    IntStream.rangeClosed(1, 3)
        .forEach(id ->
            states.change(
                id,
                member -> {
                  member.hasPvc = false;
                  member.recordExit(new Exit(DISK_WIPED, "Error", ""));
                }));
    return states;
  }

  private static ObservedStates confirmedBy(int... ids) {
    var states = afterReplacementOfAllPods();
    IntStream.of(ids).forEach(id -> states.crashLooping(id, CONFIRMED_EMPTY, 2));
    return states;
  }

  private static ObservedStates killed(ObservedStates states, int id) {
    return states.change(id, member -> member.setJustExited(new Exit(KILLED, "Error", "")));
  }

  private static boolean asksToConfirm(Plan plan) {
    return plan.actions().stream()
        .anyMatch(action ->
            action instanceof Action.Apply apply
                && apply.desired() instanceof ConfigMap map
                && map.getData().containsKey("confirm-empty"));
  }

  private static void assertNothingIsGivenUp(Plan plan) {
    assertThat(plan.stage().reason()).isNotIn(Reason.EPHEMERAL_DATA_LOST, Reason.FORMING);
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
  }

  @Test
  void crashedSurvivorIsNotEmptyBecauseOfAnEarlierExit() {
    var plan = planner.plan(EPHEMERAL, killed(afterReplacementOfAllPods(), 1));

    assertNothingIsGivenUp(plan);
    assertThat(asksToConfirm(plan)).isFalse();
    assertThat(plan.stage().message()).contains("2 of 3 voters have lost their data");
  }

  @Test
  void crashOfAllServersLosesNothing() {
    var states = afterReplacementOfAllPods();
    IntStream.rangeClosed(1, 3).forEach(id -> killed(states, id));

    assertNothingIsGivenUp(planner.plan(EPHEMERAL, states));
  }

  /** A server can copy the leader's data just before the leader is lost, and never become ready. */
  @Test
  void runningMembersAreAskedWhetherTheyAreStillEmpty() {
    var plan = planner.plan(EPHEMERAL, confirmedBy(2));

    assertNothingIsGivenUp(plan);
    assertThat(asksToConfirm(plan)).isTrue();
    assertThat(plan.stage().message()).contains("waiting for zk-0, zk-2 to confirm");
    assertThat(plan.actions())
        .filteredOn(Action.RetryStart.class::isInstance)
        .extracting(action -> ((Action.RetryStart) action).pod())
        .containsExactly("zk-0", "zk-2");
  }

  /** The container has started again since it confirmed, or is about to start its server. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyTheAnswerOfTheLatestStartCounts(boolean isRunning) {
    var states = confirmedBy(1, 2, 3);
    if (isRunning) {
      states.electing(1);
    } else {
      states.crashLooping(1, DISK_WIPED, 1);
    }

    assertNothingIsGivenUp(planner.plan(EPHEMERAL, states));
  }

  /** The member has synced and served since it confirmed, but the kubelet has lost that run. */
  @Test
  void exitFromBeforeANodeRebootDoesNotCount() {
    var states = confirmedBy(1, 2, 3).change(1, member -> member.setWaiting("PodInitializing", ""));

    assertNothingIsGivenUp(planner.plan(EPHEMERAL, states));
  }

  @Test
  void dataIsLostOnceEveryMemberHasConfirmed() {
    var plan = planner.plan(EPHEMERAL, confirmedBy(1, 2, 3));

    assertThat(plan.stage().reason()).isEqualTo(Reason.EPHEMERAL_DATA_LOST);
  }

  @Test
  void podOfTheLostEnsembleIsDeletedOnlyWhileItConfirms() {
    var running = afterReplacementOfAllPods().withoutFormedRecord();
    var plan = planner.plan(EPHEMERAL, running);
    assertNothingIsDeleted(plan);
    assertThat(asksToConfirm(plan)).isTrue();

    assertThat(planner.nextSteps(EPHEMERAL, confirmedBy(2).withoutFormedRecord()))
        .containsExactly("delete zk-1");
  }

  private static void assertNothingIsDeleted(Plan plan) {
    assertThat(plan.actions()).noneMatch(Action.DeletePod.class::isInstance);
  }

  /** The other pods have the only copy. */
  @Test
  void recoveryFromAnEmptyMemberDoesNotAdviseDeletingPods() {
    var plan = planner.plan(RECOVERING, killed(confirmedBy(1, 3), 2));

    assertThat(plan.stage().message())
        .contains("zk-0 has no data", "kubectl zk recover")
        .doesNotContain("delete the pods");
  }

  /** Otherwise two voters with data could elect a leader beside the recovered member. */
  @Test
  void recoveryStartsOnlyAfterTheOtherVotersHaveConfirmed() {
    var waiting = planner.plan(RECOVERING, withSurvivor(afterReplacementOfAllPods()));
    assertThat(waiting.actions()).noneMatch(Action::isDisruptive);
    assertThat(asksToConfirm(waiting)).isTrue();
    assertThat(waiting.stage().message()).contains("waiting for zk-1, zk-2 to confirm");

    List<String> steps = planner.nextSteps(RECOVERING, withSurvivor(confirmedBy(2, 3)));
    assertThat(steps).singleElement().asString().startsWith("3 pods for server.1=");
  }

  private static ObservedStates withSurvivor(ObservedStates states) {
    return states.change(1, member -> member.served = true);
  }

  @Test
  void membersAreNotAskedWhileThereIsAQuorumOrAPvc() {
    assertThat(asksToConfirm(planner.plan(RECOVERING, ObservedStates.healthy(3).pvcTemplates())))
        .isFalse();
    assertThat(asksToConfirm(planner.plan(Ensembles.three(), afterReplacementOfAllPods())))
        .isFalse();
  }

  /** Deleting such pods again has no effect, and forcing it can leave two ensembles. */
  @Test
  void recoveryExplainsHowToRemoveThePodsOfLostNodes() {
    var states = withSurvivor(afterReplacementOfAllPods()).terminating(2).terminating(3);

    var plan = planner.plan(RECOVERING, states);

    assertNothingIsGivenUp(plan);
    assertThat(plan.stage().message()).contains("power the machine off");
  }

  /** Its data ends with the pod, so the other pods have the only copy. */
  @Test
  void recoveryFromATerminatingPodDoesNotAdviseDeletingPods() {
    var plan = planner.plan(RECOVERING, killed(confirmedBy(3), 2).terminating(1));

    assertThat(plan.stage().message()).contains("Keep all pods").doesNotContain("delete the pods");
  }

  /** The chosen member has served, so restarting its container would not help. */
  @Test
  void lossAfterFurtherVotersHaveJoinedNeedsANewRecovery() {
    var states = withSurvivor(afterReplacementOfAllPods());
    var membership =
        RecordedMemberships.of(states.build().recordedServers(), true, Optional.of("zk-0"), false);

    var plan = planner.plan(RECOVERING, states.membership(Probed.known(Optional.of(membership))));

    assertThat(plan.stage().reason()).isEqualTo(Reason.QUORUM_LOST);
  }

  /** With readonlymode.enabled, even a server without a database reports that it serves. */
  @Test
  void readOnlyModeIsNoSignOfData() {
    var wiped = afterReplacementOfAllPods().build().member(new MemberId(1));
    var usual = ObservedStates.healthy(3).build().member(wiped.id()).serving().orElseThrow();
    var readOnly =
        new ServerFacts.Serving(
            ServerMode.READ_ONLY,
            -1,
            usual.version(),
            usual.sync(),
            usual.config(),
            usual.load(),
            usual.totals(),
            usual.timings(),
            ServerFacts.LogDirectory.DATA_DIR,
            Probed.known(true));
    var member = new ObservedMember(wiped.id(), wiped.pod(), wiped.pvc(), Probed.known(readOnly));

    assertThat(EphemeralData.isUnconfirmed(member)).isTrue();
  }
}
