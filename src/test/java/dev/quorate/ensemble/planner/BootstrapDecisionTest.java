package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.PodFacts.Bootstrap;
import dev.quorate.ensemble.state.PodFacts.VolumeContent;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when members may bootstrap with an empty database. */
class BootstrapDecisionTest {
  private final PlannerFixture planner = new PlannerFixture();

  private static ObservedStates reporting(
      ObservedStates states, int id, VolumeContent volumeContent) {
    return states.change(
        id, m -> m.bootstrap = new Bootstrap(Optional.of(volumeContent), Optional.empty()));
  }

  private static ObservedStates allEmpty(int voters) {
    var states = ObservedStates.starting(voters);
    IntStream.rangeClosed(1, voters).forEach(id -> reporting(states, id, VolumeContent.EMPTY));
    return states;
  }

  private Optional<Action.AnswerBootstrap> answer(Ensemble ensemble, ObservedStates states) {
    return planner.plan(ensemble, states).actions().stream()
        .filter(Action.AnswerBootstrap.class::isInstance)
        .map(Action.AnswerBootstrap.class::cast)
        .findFirst();
  }

  private static Action.AnswerBootstrap answerTo(boolean allowed, String... pods) {
    var uids = new TreeMap<String, String>();
    List.of(pods).forEach(pod -> uids.put(pod, "uid-of-" + pod));
    return new Action.AnswerBootstrap(uids, allowed);
  }

  @Test
  void bootstrapIsAllowedOnceAllMembersReportEmptyVolumes() {
    assertThat(answer(Ensembles.three(), allEmpty(3)))
        .contains(answerTo(true, "zk-0", "zk-1", "zk-2"));
  }

  @Test
  void votersAreRecordedOnThePvcsBeforeTheyMayBootstrap() {
    var states = allEmpty(3).change(2, m -> m.setBootstrapRecord(1, 2, 3));
    var record =
        Map.of(
            Labels.MEMBERS,
            "1,2,3",
            Labels.LAYOUT,
            "firstServerId=1,log=false,adopt=false,subPath=");

    assertThat(planner.plan(Ensembles.three(), states).actions())
        .filteredOn(a -> a instanceof Action.AnnotatePvc || a instanceof Action.AnswerBootstrap)
        .containsExactly(
            new Action.AnnotatePvc("data-zk-0", "uid-of-data-zk-0", record),
            new Action.AnnotatePvc("data-zk-2", "uid-of-data-zk-2", record),
            answerTo(true, "zk-0", "zk-1", "zk-2"));
  }

  /** Users recreate an ensemble with fewer replicas if some of its pods cannot be scheduled. */
  @Test
  void votersAreNotRecordedWhileAMemberHasNotStarted() {
    assertThat(planner.plan(Ensembles.three(), allEmpty(3).podMissing(3)).actions())
        .noneMatch(Action.AnnotatePvc.class::isInstance);
  }

  @Test
  void recreatedEnsembleStartsWithTheVotersThatMayHaveBootstrapped() {
    var states = ObservedStates.justCreated(3).change(1, m -> m.setBootstrapRecord(1, 2, 3));
    var one = Ensembles.of(1).build();

    planner.plan(one, states);
    assertThat(planner.configuredServers()).hasSize(3);

    planner.plan(one, states.pvcTerminating(1));
    assertThat(planner.configuredServers()).containsExactly("1 participant");
  }

  /** The user has deleted the ensemble and its PVCs, and immediately created it again. */
  @Test
  void recordOnPvcsThatAreAllBeingDeletedDoesNotPreventTheBootstrap() {
    var states = ObservedStates.justCreated(3).pvcWithFormedRecord(1).pvcWithFormedRecord(2);

    planner.plan(Ensembles.three(), states.pvcTerminating(1).pvcWithFormedRecord(1));
    assertThat(planner.lastTopology().formed()).isTrue();

    planner.plan(Ensembles.three(), states.pvcTerminating(2).pvcWithFormedRecord(2));
    assertThat(planner.lastTopology().formed()).isFalse();
  }

  @Test
  void answeredPodIsNotAnsweredAgain() {
    var answered = new Bootstrap(Optional.of(VolumeContent.EMPTY), Optional.of(true));
    var states = allEmpty(3).change(1, m -> m.bootstrap = answered);

    assertThat(answer(Ensembles.three(), states)).contains(answerTo(true, "zk-1", "zk-2"));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void bootstrapWaitsUntilEveryMemberHasReported(int voters) {
    var ensemble = Ensembles.of(voters).build();
    var silent = allEmpty(voters).change(1, m -> m.bootstrap = Bootstrap.NONE);

    assertThat(answer(ensemble, silent)).isEmpty();
    assertThat(planner.plan(ensemble, silent).stage().message())
        .contains("wait until the operator knows whether the volumes of zk-0 contain data");
    assertThat(answer(ensemble, allEmpty(voters).podMissing(1))).isEmpty();
    assertThat(answer(ensemble, allEmpty(voters).terminating(1))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void dataOnAnyVolumeMeansThatTheEnsembleHasFormed(int voters) {
    var ensemble = Ensembles.of(voters).build();
    var states = reporting(ObservedStates.starting(voters), 1, VolumeContent.DATA);
    reporting(states, 2, VolumeContent.EMPTY);

    assertThat(answer(ensemble, states)).contains(answerTo(false, "zk-0", "zk-1"));
    assertThat(planner.plan(ensemble, states).stage().reason()).isNotEqualTo(Reason.FORMING);
  }

  /** A member that started empty while another has data cannot vote, so no election can succeed. */
  @Test
  void recoveryIsAdvisedIfOnlyOneVolumeHasData() {
    var states = ObservedStates.healthy(3).electing();
    started(states, 1, VolumeContent.DATA, false);
    started(states, 2, VolumeContent.EMPTY, false);
    started(states, 3, VolumeContent.EMPTY, false);

    assertThat(stage(states).reason()).isEqualTo(Reason.QUORUM_LOST);
    assertThat(stage(states).message())
        .contains("2 of 3 voters have lost their data")
        .endsWith("kubectl zk recover zk -n ns");
    assertThat(
            planner
                .plan(Ensembles.of(3).ephemeral().build(), states.pvcTemplates())
                .stage()
                .message())
        .contains("Do not delete the other pods")
        .endsWith("kubectl zk recover zk -n ns");
  }

  /**
   * These pods also started empty, but may have received data since, so the election can succeed.
   */
  @Test
  void memberThatMayHaveSyncedSinceCountsAsElecting() {
    var first = ObservedStates.healthy(3).electing();
    IntStream.rangeClosed(1, 3).forEach(id -> started(first, id, VolumeContent.EMPTY, true));
    assertThat(stage(first).reason()).isEqualTo(Reason.NO_LEADER);

    var joined = ObservedStates.healthy(3).electing();
    started(joined, 1, VolumeContent.DATA, false);
    started(joined, 2, VolumeContent.EMPTY, false).change(2, m -> m.served = true);
    started(joined, 3, VolumeContent.EMPTY, false).change(3, m -> m.restarts = 1);
    assertThat(stage(joined).reason()).isEqualTo(Reason.NO_LEADER);
  }

  private static ObservedStates started(
      ObservedStates states, int id, VolumeContent found, boolean allowed) {
    return states.change(
        id,
        m -> {
          m.served = false;
          m.bootstrap = new Bootstrap(Optional.of(found), Optional.of(allowed));
        });
  }

  private Stage stage(ObservedStates states) {
    return planner.plan(Ensembles.three(), states).stage();
  }

  @Test
  void unscheduledEphemeralMemberCountsAsEmpty() {
    var ensemble = Ensembles.of(3).ephemeral().build();
    var states = allEmpty(3).pvcTemplates().podMissing(1);

    assertThat(answer(ensemble, states)).contains(answerTo(true, "zk-1", "zk-2"));
  }
}
