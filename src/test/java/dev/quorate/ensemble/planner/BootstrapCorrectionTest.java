package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.pod.MemberVolumes;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts.Bootstrap;
import dev.quorate.ensemble.state.PodFacts.VolumeContent;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.VolumeStateBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that a corrected spec reaches an ensemble that has never formed. */
class BootstrapCorrectionTest {
  private static final String UNSCHEDULABLE = "Unschedulable: 0/1 nodes are available";
  private static final Ensemble WRONG_CLASS = withStorage("1Gi", "fast-ssd");
  private static final Ensemble CORRECTED = withStorage("1Gi", "standard");
  private final PlannerFixture planner = new PlannerFixture();

  @Test
  void correctedClassOrSizeReplacesTheStatefulSet() {
    var tooLarge = withStorage("10Gi", "standard");

    assertThat(planner.nextSteps(CORRECTED, unbound(WRONG_CLASS).build()))
        .containsExactly("replace zk");
    assertThat(planner.nextSteps(CORRECTED, unbound(tooLarge).build()))
        .containsExactly("replace zk");
  }

  @Test
  void neverBoundPvcIsRecreatedOnlyAfterACorrection() {
    var defaultClass = Ensembles.of(1).storage(Ensembles.persistent("1Gi")).build();

    assertThat(recreatedPvcs(WRONG_CLASS, CORRECTED)).containsExactly("data-zk-0");
    assertThat(recreatedPvcs(WRONG_CLASS, defaultClass)).containsExactly("data-zk-0");
    assertThat(recreatedPvcs(CORRECTED, CORRECTED)).isEmpty();
  }

  @Test
  void neverBoundPvcOfAnEarlierResourceIsKept() {
    var earlier = Ensembles.of(1).uid("earlier").storage(WRONG_CLASS.storage()).build();
    var state = unbound(CORRECTED).neverBound("data-zk-0", earlier).build();

    var plan = planner.plan(CORRECTED, state);

    assertThat(plan.actions()).noneMatch(Action.RecreateUnboundPvcs.class::isInstance);
    assertThat(plan.stage().message()).contains("kubectl delete pvc data-zk-0");
  }

  private List<String> recreatedPvcs(Ensemble created, Ensemble desired) {
    return planner
        .plan(desired, unbound(desired).neverBound("data-zk-0", created).build())
        .actions()
        .stream()
        .filter(Action.RecreateUnboundPvcs.class::isInstance)
        .flatMap(action -> ((Action.RecreateUnboundPvcs) action).pvcs().stream())
        .map(VolumeFacts::pvcName)
        .toList();
  }

  @Test
  void unboundPvcFromElsewhereIsKeptAndTheStatusHasTheCommand() {
    ObservedState state = unbound(CORRECTED).withStorageClass("data-zk-0", "fast-ssd").build();

    var plan = planner.plan(CORRECTED, state);

    assertThat(plan.actions()).noneMatch(Action.RecreateUnboundPvcs.class::isInstance);
    assertThat(plan.stage().message())
        .contains(
            "PVC data-zk-0",
            "StorageClass fast-ssd",
            "StorageClass standard",
            "kubectl delete pvc data-zk-0 -n ns --wait=false",
            "kubectl delete pod zk-0 -n ns");
  }

  @Test
  void fewerReplicasStopThePodsAndThenChangeTheInitialVoters() {
    var one = Ensembles.of(1).build();
    var states = onePodFits();
    assertThat(planner.nextSteps(one, states)).containsExactly("stop zk");

    states.replicas(0).podMissing(2).podMissing(3).terminating(1);
    planner.plan(one, states);
    assertThat(planner.lastTopology().voterReplicas()).isZero();
    assertThat(planner.configuredServers()).hasSize(3);

    planner.plan(one, states.podMissing(1));
    assertThat(planner.lastTopology().voterReplicas()).isOne();
    assertThat(planner.configuredServers()).containsExactly("1 participant");
  }

  /** The members may have formed a quorum that the operator has not seen. */
  @Test
  void initialVotersStayOnceTheyWereAllowedToBootstrap() {
    var one = Ensembles.of(1).build();
    var recorded = onePodFits().change(2, member -> member.setBootstrapRecord(1, 2, 3));
    var allowed = new Bootstrap(Optional.of(VolumeContent.EMPTY), Optional.of(true));
    var answered = onePodFits().change(1, member -> member.bootstrap = allowed);

    assertThat(planner.nextSteps(one, recorded)).doesNotContain("stop zk");
    assertThat(planner.nextSteps(one, answered)).doesNotContain("stop zk");
  }

  /** The templates are immutable, and those of earlier releases have no origin. */
  @Test
  void existingStatefulSetKeepsTheOriginInItsTemplates() {
    var template = MemberVolumes.pvcTemplates(CORRECTED, Role.VOTER).getFirst();
    template.getMetadata().getAnnotations().clear();

    var plan = planner.plan(CORRECTED, ObservedStates.healthy(1).pvcTemplates(template));

    assertThat(plan.actions())
        .noneMatch(Action::isDisruptive)
        .anyMatch(action ->
            action instanceof Action.Apply(StatefulSet set)
                && set.getSpec().getVolumeClaimTemplates().equals(List.of(template)));
  }

  @Test
  void originInTheRecordOfAnEarlierReleaseIsNoSetting() {
    var template = MemberVolumes.pvcTemplates(CORRECTED, Role.VOTER).getFirst();

    template
        .getMetadata()
        .getAnnotations()
        .put(Labels.SETTINGS, "annotation:" + Labels.CREATED_FOR);

    assertThat(PvcSettings.of(template)).isEqualTo(PvcSettings.NONE);
  }

  @Test
  void boundPvcThatMayHaveDataGetsNoDeleteCommand() {
    var states = ObservedStates.starting(1).revision(PlannerFixture.revisions(CORRECTED).voters());
    var state =
        VolumeStateBuilder.of(Role.VOTER, states.build())
            .templatesOf(CORRECTED)
            .provisioned("data-zk-0", "20Gi")
            .build();

    assertThat(planner.plan(CORRECTED, state).stage().message()).doesNotContain("kubectl delete");
  }

  /** A new pod is also unschedulable while it waits for its other PVC. */
  @Test
  void boundPvcGetsADeleteCommandOnlyIfItsPodStaysUnschedulable() {
    assertThat(adviceForTooLargePvc(ObservedStates.NOW.minusSeconds(5))).doesNotContain("delete");
    assertThat(adviceForTooLargePvc(ObservedStates.NOW.minusSeconds(90)))
        .contains("kubectl delete pvc data-zk-0");
  }

  private String adviceForTooLargePvc(Instant podCreatedAt) {
    var states =
        ObservedStates.starting(1)
            .pending(1, UNSCHEDULABLE)
            .podCreatedAt(1, podCreatedAt)
            .revision(PlannerFixture.revisions(CORRECTED).voters());
    var volumes = VolumeStateBuilder.of(Role.VOTER, states.build()).templatesOf(CORRECTED);
    return planner.plan(CORRECTED, volumes.allProvisioned("20Gi").build()).stage().message();
  }

  private static ObservedStates onePodFits() {
    var reported = new Bootstrap(Optional.of(VolumeContent.EMPTY), Optional.empty());
    return ObservedStates.starting(3)
        .change(1, member -> member.bootstrap = reported)
        .pending(2, UNSCHEDULABLE)
        .pending(3, UNSCHEDULABLE);
  }

  private static Ensemble withStorage(String size, String storageClass) {
    return Ensembles.of(1).storage(Ensembles.persistent(size, storageClass)).build();
  }

  /** Returns a new ensemble of one voter whose StatefulSet was created for the given spec. */
  private static VolumeStateBuilder unbound(Ensemble created) {
    var revision = PlannerFixture.revisions(CORRECTED).voters();
    var state = ObservedStates.starting(1).pending(1, UNSCHEDULABLE).revision(revision).build();
    return VolumeStateBuilder.of(Role.VOTER, state).templatesOf(created).notBound("data-zk-0");
  }
}
