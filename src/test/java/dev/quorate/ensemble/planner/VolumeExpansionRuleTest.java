package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.RetentionPolicy;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.planner.volume.PvcTemplates;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.VolumeFacts.Expansion;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.VolumeStateBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which step the planner takes towards larger volumes, and what blocks it. */
class VolumeExpansionRuleTest {
  private static final Ensemble LARGER =
      Ensembles.of(3).storage(Ensembles.persistent("20Gi")).build();
  private static final Expansion INFEASIBLE =
      new Expansion(Optional.empty(), Optional.of("ControllerResizeError: too large"), true);

  private final Planner planner =
      new Planner(
          (ensemble, topology) -> Renderings.of(ensemble, topology, MemberScripts.fromClasspath()),
          new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));

  private static ObservedStates healthy(int voters) {
    var revision = PlannerFixture.revisions(Ensembles.of(voters).build()).voters();
    return ObservedStates.healthy(voters).revision(revision);
  }

  /** Three voters with 10Gi each and zk-1 as the leader. */
  private static VolumeStateBuilder volumes() {
    return VolumeStateBuilder.of(Role.VOTER, healthy(3).build());
  }

  private List<String> next(Ensemble ensemble, ObservedState state) {
    return steps(planner.plan(ensemble, state));
  }

  private static List<String> steps(Plan plan) {
    return Stream.concat(
            plan.actions().stream()
                .filter(Action::isDisruptive)
                .map(VolumeExpansionRuleTest::describe),
            plan.blockers().stream()
                .map(b -> "wait for " + b.reason() + b.member().map(m -> " " + m).orElse("")))
        .toList();
  }

  private static String describe(Action action) {
    return switch (action) {
      case Action.GrowClaim g -> "grow %s from %s to %s".formatted(g.pvc(), g.from(), g.to());
      case Action.OrphanPods o -> "orphan the pods of " + o.statefulSet();
      case Action.DeletePod d -> "delete " + d.pod();
      case Action.EvictPod e -> "evict " + e.pod();
      case Action.AddPod a -> "make %d pods".formatted(a.statefulSet().getSpec().getReplicas());
      default -> action.toString();
    };
  }

  private String message(Ensemble ensemble, ObservedState state) {
    return planner.plan(ensemble, state).blockers().getFirst().message();
  }

  // A disk that may be full

  private static ObservedState withMembersDown(int... members) {
    var states = healthy(3);
    IntStream.of(members).forEach(states::electing);
    return VolumeStateBuilder.of(Role.VOTER, states.build()).build();
  }

  @Test
  void volumeOfANonServingMemberIsExpandedBeforeWaiting() {
    assertThat(next(LARGER, withMembersDown(3)))
        .containsExactly("grow data-zk-2 from 10Gi to 20Gi");
    assertThat(next(Ensembles.three(), withMembersDown(3)))
        .containsExactly("wait for MemberElecting zk-2");
  }

  @Test
  void volumesAreExpandedWithoutAQuorum() {
    assertThat(next(LARGER, withMembersDown(1, 2, 3)))
        .containsExactly("grow data-zk-0 from 10Gi to 20Gi");
  }

  @Test
  void servingMemberIsNotExpandedWhileAnotherIsDown() {
    var expanded = VolumeStateBuilder.of(Role.VOTER, healthy(3).electing(3).build());
    assertThat(next(LARGER, expanded.requested("data-zk-2", "20Gi").build()))
        .containsExactly("wait for MemberElecting zk-2");
  }

  /** All members write the same data, so the quorum would end with the next full volume. */
  @Test
  void fillingVolumeOfAServingMemberIsExpandedWhileAnotherIsDown() {
    var expanded = VolumeStateBuilder.of(Role.VOTER, healthy(3).electing(3).build());
    var state = expanded.requested("data-zk-2", "20Gi").build();
    var filling = new RecentObservations(Map.of("data-zk-1", 10L << 30), Optional.empty());

    assertThat(steps(new PlannerFixture().plan(LARGER, state, filling)))
        .containsExactly("grow data-zk-1 from 10Gi to 20Gi");
    assertThat(steps(new PlannerFixture().plan(LARGER, withMembersDown(3), filling)))
        .containsExactly("grow data-zk-2 from 10Gi to 20Gi");
  }

  /** Disks keep filling up while a rollout is paused or its canary soaks. */
  @Test
  void volumesAreExpandedWhileARolloutWaits() {
    for (var larger : List.of(larger().rolloutPaused().build(), larger().canary(600).build())) {
      var states =
          healthy(3)
              .revision("gfr7t5bwxk")
              .revisionOfPod(1, PlannerFixture.revisions(larger).voters())
              .change(1, m -> m.setHealthySince(ObservedStates.NOW.minusSeconds(10)));
      var volumes = VolumeStateBuilder.of(Role.VOTER, states.build());
      assertThat(next(larger, volumes.build())).containsExactly("grow data-zk-0 from 10Gi to 20Gi");
      assertThat(next(larger, volumes.requested("data-zk-0", "20Gi").build()))
          .allMatch(step -> step.startsWith("wait for "));
    }
  }

  private static Ensembles larger() {
    return Ensembles.of(3).storage(Ensembles.persistent("20Gi"));
  }

  @Test
  void brokenPodIsReplacedFirst() {
    var failed =
        VolumeStateBuilder.of(Role.VOTER, healthy(3).podFailed(3, "evicted").build()).build();
    assertThat(next(LARGER, failed)).containsExactly("delete zk-2");
  }

  // Expansion steps

  @Test
  void nothingToDoWhenEveryVolumeHasTheSize() {
    assertThat(next(Ensembles.three(), volumes().build())).isEmpty();
  }

  @Test
  void expandsOneVolumeAtATimeWithTheLeaderLast() {
    assertThat(next(LARGER, volumes().build())).containsExactly("grow data-zk-0 from 10Gi to 20Gi");
    assertThat(next(LARGER, volumes().provisioned("data-zk-0", "20Gi").build()))
        .containsExactly("grow data-zk-2 from 10Gi to 20Gi");
    assertThat(
            next(LARGER, volumes().allProvisioned("20Gi").provisioned("data-zk-1", "10Gi").build()))
        .containsExactly("grow data-zk-1 from 10Gi to 20Gi");
  }

  @Test
  void waitsForEachExpansionBeforeStartingTheNext() {
    var plan = planner.plan(LARGER, volumes().requested("data-zk-0", "20Gi").build());
    assertThat(steps(plan)).containsExactly("wait for GrowingVolumes zk-0");
    assertThat(plan.stage().message())
        .isEqualTo(
            "expanding PVC data-zk-0 from 10Gi to 20Gi; 0 of 3 volumes have the requested size; 3"
                + " of 3 voters synced, majority is 2, may lose 1");
  }

  @Test
  void replacesTheStatefulSetWhenEveryVolumeHasTheSize() {
    var plan = planner.plan(LARGER, volumes().allProvisioned("20Gi").build());
    assertThat(steps(plan)).containsExactly("orphan the pods of zk");
    assertThat(plan.actions().stream().filter(Action::isDisruptive).findFirst().orElseThrow())
        .isInstanceOfSatisfying(
            Action.OrphanPods.class,
            orphan -> {
              assertThat(orphan.uid()).isEqualTo("uid-of-set-of-voters");
              assertThat(orphan.resourceVersion()).isEqualTo("200");
            });
  }

  @Test
  void volumeLargerThanDesiredIsNotChanged() {
    assertThat(next(Ensembles.three(), volumes().provisioned("data-zk-0", "50Gi").build()))
        .isEmpty();
    assertThat(next(LARGER, volumes().allProvisioned("50Gi").build()))
        .containsExactly("orphan the pods of zk");
  }

  @Test
  void sizesAreComparedByValue() {
    var same = Ensembles.of(3).storage(Ensembles.persistent("10240Mi")).build();
    assertThat(next(same, volumes().build())).isEmpty();
  }

  @Test
  void expandsARetainedSmallerVolume() {
    assertThat(next(Ensembles.three(), volumes().provisioned("data-zk-2", "5Gi").build()))
        .containsExactly("grow data-zk-2 from 5Gi to 10Gi");
  }

  // Work with a higher priority

  @Test
  void doesNothingWhileTheMembershipChanges() {
    var five = Ensembles.of(5).storage(Ensembles.persistent("20Gi")).build();
    assertThat(next(five, volumes().build())).containsExactly("make 5 pods");
    assertThat(next(five, volumes().allProvisioned("20Gi").build())).containsExactly("make 5 pods");
  }

  // Failures

  @Test
  void reportsTheStorageDriverErrorAndStops() {
    var error = new Expansion(Optional.empty(), Optional.of("ControllerResizeError: busy"), false);
    var state = volumes().requested("data-zk-0", "20Gi").withExpansion("data-zk-0", error).build();
    assertThat(next(LARGER, state)).containsExactly("wait for VolumeResizeError zk-0");
    assertThat(message(LARGER, state)).endsWith("ControllerResizeError: busy");
  }

  @Test
  void reportsTheRemedyForAnInfeasibleExpansion() {
    var state =
        volumes().requested("data-zk-0", "20Gi").withExpansion("data-zk-0", INFEASIBLE).build();
    assertThat(next(LARGER, state)).containsExactly("wait for VolumeCannotGrow zk-0");
    assertThat(message(LARGER, state))
        .contains("ControllerResizeError: too large")
        .endsWith("or set spec.storage.data.size back to 10Gi");
  }

  @Test
  void revertedSizeClearsTheError() {
    var state =
        volumes().requested("data-zk-0", "20Gi").withExpansion("data-zk-0", INFEASIBLE).build();
    assertThat(next(Ensembles.three(), state)).isEmpty();
  }

  @Test
  void waitsForAVolumeThatIsNotBound() {
    assertThat(next(LARGER, volumes().requested("data-zk-0", "20Gi").notBound("data-zk-0").build()))
        .containsExactly("wait for GrowingVolumes zk-0");
  }

  // Unsupported changes

  @Test
  void neverShrinksAVolume() {
    var smaller = Ensembles.of(3).storage(Ensembles.persistent("5Gi")).build();
    assertThat(next(smaller, volumes().build())).containsExactly("wait for VolumeChangeRefused");
    assertThat(message(smaller, volumes().build()))
        .isEqualTo(
            "spec.storage.data.size: is 5Gi, but the PVCs have 10Gi and cannot shrink; set it to"
                + " 10Gi or more");
  }

  @Test
  void appliesNothingThatWouldStartMembersWithoutTheirData() {
    var rejected =
        List.of(
            Ensembles.of(3).ephemeral().build(),
            Ensembles.of(3).storage(storageSettings("10Gi", Optional.empty(), true)).build());
    for (Ensemble ensemble : rejected) {
      var plan = planner.plan(ensemble, volumes().build());
      assertThat(steps(plan)).containsExactly("wait for VolumeChangeRefused");
      assertThat(plan.actions()).isEmpty();
    }
  }

  @Test
  void reportsHowToRevertAChangedVolumeLayout() {
    var ephemeral = Ensembles.of(3).ephemeral().build();
    var withLog = Ensembles.of(3).storage(storageSettings("10Gi", Optional.empty(), true)).build();
    var templates = setOf(withLog).getSpec().getVolumeClaimTemplates();
    assertThat(new PvcTemplates(Role.VOTER, List.of(), templates).findLayoutViolations())
        .containsExactly(
            "spec.storage.type: cannot change to Ephemeral, because the members would start"
                + " without the data on their PVCs; set it back to Persistent");
    assertThat(new PvcTemplates(Role.OBSERVER, templates, List.of()).findLayoutViolations())
        .containsExactly(
            "spec.observers.storage.type: cannot change to Persistent, because the members would"
                + " start without their current data; set it back to Ephemeral, or recreate the"
                + " ensemble from a backup (docs/how-to/storage.md)");
    assertThat(message(withLog, volumes().build()))
        .isEqualTo(
            "spec.storage.log: a separate transaction log volume cannot be added to an existing"
                + " ensemble; remove the field, or create a new ZookeeperCluster and copy the data");
    assertThat(
            new PvcTemplates(Role.VOTER, templates.subList(0, 1), templates).findLayoutViolations())
        .containsExactly(
            "spec.storage.log: cannot be removed, because the members would start without their"
                + " transaction logs; restore log: {size: 4Gi}");
    assertThat(setOf(ephemeral).getSpec().getVolumeClaimTemplates()).isEmpty();
  }

  private static StatefulSet setOf(Ensemble ensemble) {
    return Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath())
        .voters();
  }

  private static StorageSettings storageSettings(
      String size, Optional<String> storageClass, boolean log) {
    return new StorageSettings.Persistent(
        new StorageSettings.Volume(size, storageClass, Optional.empty(), PvcSettings.NONE),
        log
            ? Optional.of(
                new StorageSettings.Volume(
                    "4Gi", Optional.empty(), Optional.empty(), PvcSettings.NONE))
            : Optional.empty(),
        new StorageSettings.Retention(RetentionPolicy.RETAIN, RetentionPolicy.RETAIN));
  }

  // New labels for both pods and PVCs

  private static Ensembles labeled(int voters) {
    return labeled(voters, Optional.empty());
  }

  private static Ensembles labeled(int voters, Optional<String> storageClass) {
    var settings = new PvcSettings(Map.of("team", "data"), Map.of(), Optional.empty());
    return Ensembles.of(voters)
        .commonLabel("team", "data")
        .storage(
            new StorageSettings.Persistent(
                new StorageSettings.Volume("10Gi", storageClass, Optional.empty(), settings),
                Optional.empty(),
                new StorageSettings.Retention(RetentionPolicy.RETAIN, RetentionPolicy.RETAIN)));
  }

  /** The first member already has the labels, so the StatefulSet's pod template is not held. */
  private static ObservedStates withLabeledMembers(int count) {
    var revision = PlannerFixture.revisions(labeled(3).build()).voters();
    var states = healthy(3);
    IntStream.rangeClosed(1, count).forEach(id -> states.revision(id, revision));
    return states;
  }

  private List<String> next(Ensembles ensemble, ObservedStates states) {
    return next(ensemble.build(), VolumeStateBuilder.of(Role.VOTER, states.build()).build());
  }

  /** A policy that requires the label would keep Kubernetes from orphaning the old pods. */
  @Test
  void podsGetNewLabelsBeforeTheStatefulSetIsReplaced() {
    assertThat(next(labeled(3), withLabeledMembers(1))).containsExactly("evict zk-2");
    assertThat(next(labeled(3), withLabeledMembers(3))).containsExactly("orphan the pods of zk");
  }

  @Test
  void statefulSetIsReplacedFirstIfANewPvcMayNeedIt() {
    var replacing =
        withLabeledMembers(1).change(3, m -> m.requests = new PodFacts.UserRequests(true, false));
    assertThat(next(labeled(3), replacing)).containsExactly("orphan the pods of zk");
    assertThat(next(labeled(5), withLabeledMembers(1))).containsExactly("orphan the pods of zk");
    assertThat(next(labeled(3, Optional.of("fast")), withLabeledMembers(1)))
        .containsExactly("orphan the pods of zk");
  }

  @Test
  void noMemberRestartsWhileTheStatefulSetTerminates() {
    var state =
        VolumeStateBuilder.of(Role.VOTER, withLabeledMembers(1).build()).terminating().build();
    assertThat(next(labeled(3).build(), state)).containsExactly("wait for ReplacingStatefulSet");
    assertThat(message(labeled(3).build(), state)).contains("an admission policy");
  }

  // Operator restarts between any two steps

  @Test
  void waitsForATerminatingStatefulSet() {
    var plan = planner.plan(LARGER, volumes().allProvisioned("20Gi").terminating().build());
    assertThat(steps(plan)).containsExactly("wait for ReplacingStatefulSet");
    assertThat(replicasApplied(plan)).isEqualTo(3);
    assertThat(plan.stage().reason()).isEqualTo(Reason.REPLACING_STATEFULSET);
  }

  /** Deleting the resource at this point would leave the pods behind. */
  @ParameterizedTest
  @ValueSource(strings = {"", "uid-of-the-set-before"})
  void isNotReadyUntilTheNewStatefulSetOwnsThePods(String owner) {
    var states = healthy(3).object(pod("zk-1", owner));
    var gone =
        VolumeStateBuilder.of(Role.VOTER, states.build())
            .allProvisioned("20Gi")
            .withoutStatefulSet();
    for (var volumes : List.of(gone, VolumeStateBuilder.of(Role.VOTER, states.build()))) {
      var plan = planner.plan(Ensembles.of(3).build(), volumes.build());
      assertThat(steps(plan)).containsExactly("wait for ReplacingStatefulSet");
      assertThat(plan.stage().message()).contains("waiting for the new StatefulSet to own zk-1;");
      assertThat(plan.stage().reason()).isEqualTo(Reason.REPLACING_STATEFULSET);
    }
  }

  @Test
  void isReadyWhenTheStatefulSetOwnsThePods() {
    var states = healthy(3).object(pod("zk-1", "uid-of-set-of-voters"));
    var plan =
        planner.plan(
            Ensembles.of(3).build(), VolumeStateBuilder.of(Role.VOTER, states.build()).build());
    assertThat(steps(plan)).isEmpty();
  }

  private static LiveObject pod(String name, String owner) {
    var controller = Optional.of(owner).filter(uid -> !uid.isEmpty());
    return new LiveObjectBuilder("Pod", name)
        .controllerUid(controller)
        .controllerName(controller)
        .build();
  }

  @Test
  void recreatesTheStatefulSetWithAllMembersAndTheNewSize() {
    var plan = planner.plan(LARGER, volumes().allProvisioned("20Gi").withoutStatefulSet().build());
    assertThat(steps(plan)).isEmpty();
    assertThat(replicasApplied(plan)).isEqualTo(3);
    var template = applied(plan).getSpec().getVolumeClaimTemplates().getFirst();
    assertThat(template.getSpec().getResources().getRequests().get("storage")).hasToString("20Gi");
    assertThat(plan.formedVersion()).isPresent();
  }

  @Test
  void recreatesTheStatefulSetWithoutALeader() {
    var state =
        VolumeStateBuilder.of(Role.VOTER, healthy(3).electing().build())
            .withoutStatefulSet()
            .build();
    assertThat(replicasApplied(planner.plan(LARGER, state))).isEqualTo(3);
  }

  /** Otherwise the new StatefulSet would remove the pod before a write has committed without it. */
  @Test
  void recreatedStatefulSetKeepsThePodOfAMemberThatJustLeft() {
    var four = ObservedStates.healthy(4).committed(1, 2, 3).synced(4).replicas(4);
    var state = VolumeStateBuilder.of(Role.VOTER, four.build()).withoutStatefulSet().build();
    assertThat(replicasApplied(planner.plan(Ensembles.three(), state))).isEqualTo(4);
  }

  @Test
  void recreatedStatefulSetKeepsThePodOfAJoiner() {
    var joining = healthy(3).replicas(4).syncing(4);
    var state = VolumeStateBuilder.of(Role.VOTER, joining.build()).withoutStatefulSet().build();
    var plan = planner.plan(Ensembles.of(5).build(), state);
    assertThat(replicasApplied(plan)).isEqualTo(4);
  }

  /** The pod has already been scaled down. A new one would start on the data that it left. */
  @Test
  void recreatedStatefulSetExcludesATerminatingPod() {
    var terminating = healthy(3).replicas(3).synced(4).terminating(4);
    var state = VolumeStateBuilder.of(Role.VOTER, terminating.build()).withoutStatefulSet().build();
    assertThat(replicasApplied(planner.plan(Ensembles.three(), state))).isEqualTo(3);
  }

  private static int replicasApplied(Plan plan) {
    return applied(plan).getSpec().getReplicas();
  }

  private static StatefulSet applied(Plan plan) {
    return plan.actions().stream()
        .flatMap(a -> a instanceof Action.Apply(StatefulSet set) ? Stream.of(set) : Stream.of())
        .findFirst()
        .orElseThrow();
  }
}
