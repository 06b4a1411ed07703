package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.RetentionPolicy;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.LiveObject.Flag;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which PVCs are deleted or marked after a scale-down, and what is reported while paused. */
class ScaledDownPvcsTest {
  private static final String PVC = "PersistentVolumeClaim";

  private static Ensembles deleting(int voters) {
    var retention = new StorageSettings.Retention(RetentionPolicy.RETAIN, RetentionPolicy.DELETE);
    var data = Ensembles.persistent("10Gi").data();
    return Ensembles.of(voters)
        .storage(new StorageSettings.Persistent(data, Optional.empty(), retention));
  }

  private static LiveObject object(String kind, String name, Flag... flags) {
    return new LiveObjectBuilder(kind, name).uid("uid-" + name).flags(Set.of(flags)).build();
  }

  private static ObservedStates withPvcs(ObservedStates states, String pod) {
    return states.object(object(PVC, "data-" + pod)).object(object(PVC, "datalog-" + pod));
  }

  private static ObservedStates afterScaleDown() {
    return withPvcs(
        ObservedStates.healthy(3).replicas(3).podMissing(4).pvcMarkedAsLeft(4, "300000004"),
        "zk-3");
  }

  private static List<Action> actions(Ensembles ensemble, ObservedStates states) {
    return new PlannerFixture().plan(ensemble.build(), states).actions();
  }

  private static List<String> deleted(Ensembles ensemble, ObservedStates states) {
    return actions(ensemble, states).stream()
        .filter(Action.DeleteVolumes.class::isInstance)
        .flatMap(action -> ((Action.DeleteVolumes) action).pvcs().stream())
        .map(Action.Prune::name)
        .toList();
  }

  @Test
  void bothPvcsOfAMemberThatLeftAreDeletedOnlyIfThePolicySaysSo() {
    assertThat(deleted(deleting(3), afterScaleDown())).containsExactly("datalog-zk-3", "data-zk-3");
    assertThat(deleted(Ensembles.of(3), afterScaleDown())).isEmpty();
  }

  @Test
  void pvcsOfAnObserverThatLeftAreDeleted() {
    var left = ObservedStates.healthy(3).podMissing(101).pvcMarkedAsLeft(101, "300000004");
    assertThat(deleted(deleting(3), withPvcs(left, "zk-observer-0"))).hasSize(2);
    assertThat(deleted(deleting(3).observers(1), left)).isEmpty();
  }

  @Test
  void pvcsStayWhileThePodExistsOrTheMemberIsDesiredAgain() {
    var terminating = ObservedStates.healthy(3).replicas(3).synced(4).terminating(4);
    assertThat(deleted(deleting(3), withPvcs(terminating, "zk-3"))).isEmpty();
    assertThat(deleted(deleting(3), afterScaleDown().replicas(4))).isEmpty();
    assertThat(deleted(deleting(5), afterScaleDown())).isEmpty();
  }

  @Test
  void pvcsStayWhileTheEnsembleIsDegradedPausedOrStopped() {
    assertThat(deleted(deleting(3), afterScaleDown().podMissing(1))).isEmpty();
    assertThat(deleted(deleting(3), afterScaleDown().unreachable())).isEmpty();
    assertThat(deleted(deleting(3).paused(), afterScaleDown())).isEmpty();
    var stopped = afterScaleDown().replicas(0).podMissing(1).podMissing(2).podMissing(3);
    assertThat(deleted(deleting(3).stopped(), stopped)).isEmpty();
  }

  @Test
  void pvcsStayWhileTheDataOfARemainingMemberIsOnATerminatingPvc() {
    assertThat(deleted(deleting(3), afterScaleDown().pvcTerminating(1))).isEmpty();
  }

  @Test
  void pvcsOfAManuallyScaledDownVoterStay() {
    var scaled = withPvcs(ObservedStates.healthy(3).replicas(2).podMissing(3), "zk-2");
    assertThat(deleted(deleting(3), scaled)).isEmpty();
    assertThat(deleted(deleting(1), scaled)).isEmpty();
  }

  @Test
  void logPvcIsMarkedWhileItsMemberHasLeftAndProtectedAgainAfterwards() {
    assertThat(actions(Ensembles.of(3), afterScaleDown()))
        .contains(
            new Action.AnnotatePvc(
                "datalog-zk-3", "uid-datalog-zk-3", Map.of(Labels.LEFT, "300000004")));
    var rejoined = ObservedStates.healthy(3).object(object(PVC, "datalog-zk-2", Flag.LEFT));
    assertThat(actions(Ensembles.of(3), rejoined))
        .contains(new Action.AnnotatePvc("datalog-zk-2", "uid-datalog-zk-2", Map.of()));
  }

  @Test
  void pvcsOfAMemberThatNeverJoinedAreMarkedOnceTheScaleUpIsCanceled() {
    var canceled = ObservedStates.healthy(3).replicas(3).podMissing(4).emptyPvc(4);

    assertThat(markedAsLeft(Ensembles.of(3), canceled)).containsExactly("data-zk-3");
    assertThat(markedAsLeft(Ensembles.of(5), canceled)).isEmpty();
    assertThat(markedAsLeft(Ensembles.of(3), canceled.replicas(4))).isEmpty();
  }

  /** A storage quota can admit the log PVC and reject the larger data PVC. */
  @Test
  void logPvcWithoutADataPvcIsMarkedOnceTheScaleUpIsCanceled() {
    var canceled = ObservedStates.healthy(3).object(object(PVC, "datalog-zk-3"));

    assertThat(markedAsLeft(Ensembles.of(3), canceled)).containsExactly("datalog-zk-3");
    assertThat(markedAsLeft(Ensembles.of(5), canceled)).isEmpty();
  }

  private static List<String> markedAsLeft(Ensembles ensemble, ObservedStates states) {
    return actions(ensemble, states).stream()
        .filter(Action.AnnotatePvc.class::isInstance)
        .map(Action.AnnotatePvc.class::cast)
        .filter(action -> action.annotations().containsKey(Labels.LEFT))
        .map(Action.AnnotatePvc::pvc)
        .toList();
  }

  @Test
  void pausedEnsembleReportsABlockingPdbAndAStatefulSetThatDeletesPvcs() {
    var states =
        ObservedStates.healthy(3)
            .object(object("PodDisruptionBudget", "zk", Flag.BLOCKS_EVICTIONS))
            .object(object("StatefulSet", "zk-observer", Flag.DELETES_CLAIMS_WHEN_SCALED));
    var plan = new PlannerFixture().plan(Ensembles.of(3).paused().build(), states);
    assertThat(plan.actions()).isEmpty();
    assertThat(plan.stage().message()).contains("kubectl patch pdb zk");
    assertThat(plan.blockers())
        .extracting(Blocker::message)
        .satisfiesExactly(
            pdb -> assertThat(pdb).contains("blocks node drains"),
            set -> assertThat(set).contains("kubectl patch sts zk-observer"));
  }
}
