package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.desired.pod.MemberVolumes;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.VolumeStateBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how a change of the storage class affects existing and new members. */
class StorageClassChangeTest {
  private static final Ensemble STANDARD = ensemble(3, "10Gi", "standard");
  private static final Ensemble FAST = ensemble(3, "10Gi", "fast");
  private static final String REPLACE_SET = "orphan the pods of zk";
  private static final String REPORTED = "wait for VolumeClassDiffers";

  private final Planner planner =
      new Planner(
          (ensemble, topology) -> Renderings.of(ensemble, topology, MemberScripts.fromClasspath()),
          new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));

  private static Ensemble ensemble(int voters, String size, String storageClass) {
    return Ensembles.of(voters).storage(Ensembles.persistent(size, storageClass)).build();
  }

  /** Returns up-to-date voters whose volumes and templates have the class "standard". */
  private static VolumeStateBuilder standard(ObservedStates states) {
    states.revision(PlannerFixture.revisions(STANDARD).voters());
    return VolumeStateBuilder.of(Role.VOTER, states.build()).templatesOf(STANDARD);
  }

  /** Three voters with zk-1 as the leader. */
  private static VolumeStateBuilder standard() {
    return standard(ObservedStates.healthy(3));
  }

  private List<String> next(Ensemble ensemble, ObservedState state) {
    var plan = planner.plan(ensemble, state);
    return Stream.concat(
            plan.actions().stream()
                .filter(Action::isDisruptive)
                .map(StorageClassChangeTest::describe),
            plan.blockers().stream().map(b -> "wait for " + b.reason()))
        .toList();
  }

  private static String describe(Action action) {
    return switch (action) {
      case Action.GrowClaim g -> "grow %s to %s".formatted(g.pvc(), g.to());
      case Action.OrphanPods o -> "orphan the pods of " + o.statefulSet();
      case Action.AddPod a ->
          "make %d pods of class %s"
              .formatted(a.statefulSet().getSpec().getReplicas(), storageClass(a.statefulSet()));
      case Action.Reconfigure r -> "leave " + r.change().leaving();
      case Action.ReplaceVolumes r -> "new volumes for " + r.pod();
      default -> action.toString();
    };
  }

  private String message(Ensemble ensemble, ObservedState state) {
    return planner.plan(ensemble, state).blockers().getFirst().message();
  }

  private String appliedStorageClass(Ensemble ensemble, ObservedState state) {
    return storageClass(
        planner.plan(ensemble, state).actions().stream()
            .flatMap(a -> a instanceof Action.Apply(StatefulSet set) ? Stream.of(set) : Stream.of())
            .findFirst()
            .orElseThrow());
  }

  private static String storageClass(StatefulSet set) {
    return set.getSpec().getVolumeClaimTemplates().getFirst().getSpec().getStorageClassName();
  }

  // The volumeClaimTemplates

  @Test
  void statefulSetIsReplacedWithoutTouchingVolumes() {
    assertThat(next(FAST, standard().build())).containsExactly(REPLACE_SET);
    assertThat(appliedStorageClass(FAST, standard().build())).as("meanwhile").isEqualTo("standard");
    assertThat(appliedStorageClass(FAST, standard().withoutStatefulSet().build()))
        .isEqualTo("fast");
  }

  @Test
  void waitsUntilTheOldStatefulSetIsDeleted() {
    assertThat(next(FAST, standard().terminating().build()))
        .containsExactly("wait for ReplacingStatefulSet");
  }

  @Test
  void statefulSetIsAlsoReplacedForTheDefaultClass() {
    assertThat(next(Ensembles.three(), standard().build())).containsExactly(REPLACE_SET);
  }

  @Test
  void statefulSetIsNotReplacedWhileAVoterIsDown() {
    assertThat(next(FAST, standard(ObservedStates.healthy(3).electing(3)).build()))
        .containsExactly("wait for MemberElecting");
    assertThat(next(FAST, standard(ObservedStates.healthy(3).electing()).build()))
        .doesNotContain(REPLACE_SET);
  }

  /** An empty name requests pre-provisioned volumes, which is neither a class nor the default. */
  @Test
  void emptyClassNameDiffersFromTheDefaultClass() {
    var none = ensemble(3, "10Gi", "");
    assertThat(next(none, standard().build())).containsExactly(REPLACE_SET);
    assertThat(next(Ensembles.three(), standard().templatesOf(none).build()))
        .containsExactly(REPLACE_SET);
    assertThat(appliedStorageClass(none, standard().withoutStatefulSet().build())).isEmpty();

    var others = standard().templatesOf(none).withStorageClass("data-zk-0", "");
    assertThat(message(none, others.build()))
        .startsWith(
            "spec.storage.data.storageClassName is \"\", but zk-1, zk-2 have PVCs with"
                + " StorageClass standard;");
  }

  // Existing members

  private static VolumeStateBuilder replaced(String... pvcs) {
    var volumes = standard().templatesOf(FAST);
    Stream.of(pvcs).forEach(pvc -> volumes.withStorageClass(pvc, "fast"));
    return volumes;
  }

  @Test
  void reportsTheMembersToReplaceWithFollowersFirst() {
    assertThat(next(FAST, replaced().build())).containsExactly(REPORTED);
    assertThat(message(FAST, replaced().build()))
        .isEqualTo(
            "spec.storage.data.storageClassName is fast, but zk-0, zk-1, zk-2 have PVCs with"
                + " StorageClass standard; the StorageClass of a PVC cannot be changed, so replace these"
                + " members one at a time, the leader last; next: kubectl annotate pod zk-0 -n ns"
                + " --overwrite zookeeper.quorate.dev/replace=true");
    assertThat(message(FAST, replaced("data-zk-0").build()))
        .contains("zk-1, zk-2 have PVCs")
        .endsWith("kubectl annotate pod zk-2 -n ns --overwrite zookeeper.quorate.dev/replace=true");
    assertThat(message(FAST, replaced("data-zk-0", "data-zk-2").build()))
        .contains("fast, but zk-1 has a PVC with StorageClass standard")
        .endsWith("kubectl annotate pod zk-1 -n ns --overwrite zookeeper.quorate.dev/replace=true");
  }

  @Test
  void reportsNothingWhenAllVolumesHaveTheClass() {
    assertThat(next(FAST, replaced("data-zk-0", "data-zk-1", "data-zk-2").build())).isEmpty();
  }

  /** The default storage class may have been different when the volumes were created. */
  @Test
  void unsetClassAcceptsAnyVolume() {
    assertThat(next(Ensembles.three(), standard().templatesOf(Ensembles.three()).build()))
        .isEmpty();
  }

  @Test
  void revertedClassClearsTheMismatch() {
    assertThat(next(STANDARD, replaced().build())).containsExactly(REPLACE_SET);
    assertThat(next(STANDARD, standard().build())).isEmpty();
  }

  @Test
  void singleVoterIsAdvisedToScaleUpFirst() {
    var alone = ensemble(1, "10Gi", "fast");
    var state = standard(ObservedStates.healthy(1)).templatesOf(FAST).build();
    assertThat(message(alone, state))
        .contains("zk-0 is the only voter")
        .contains("set spec.replicas to 3 first")
        .doesNotContain("kubectl annotate");
  }

  // Other work continues

  /** An unused ConfigMap is pruned, and the cluster is not reconciled every second. */
  @Test
  void mismatchDoesNotPreventPruningOrTheIdleInterval() {
    var old =
        new LiveObjectBuilder("ConfigMap", "zk-config-old")
            .uid("u")
            .controllerUid(Optional.of(Ensembles.UID))
            .controllerName(Optional.of("zk"))
            .build();
    var states = ObservedStates.healthy(3).object(old);
    var plan = planner.plan(FAST, standard(states).templatesOf(FAST).build());
    assertThat(plan.actions())
        .anyMatch(a -> a instanceof Action.Prune(_, var name, _) && name.equals("zk-config-old"));
    assertThat(plan.requeueDelay()).hasSeconds(10);
  }

  @Test
  void memberIsReplacedOnlyAfterTheTemplatesHaveTheNewClass() {
    var marked =
        ObservedStates.healthy(3)
            .change(3, m -> m.requests = new PodFacts.UserRequests(true, false));
    assertThat(next(FAST, standard(marked).build())).containsExactly(REPLACE_SET);
    assertThat(next(FAST, standard(marked).templatesOf(FAST).build())).containsExactly("leave [3]");
    var left =
        ObservedStates.healthy(3)
            .committed(1, 2)
            .change(3, m -> m.requests = new PodFacts.UserRequests(true, false));
    assertThat(next(FAST, standard(left.replicas(3)).build())).containsExactly(REPLACE_SET);
    assertThat(next(FAST, standard(left.replicas(3)).templatesOf(FAST).build()))
        .containsExactly("new volumes for zk-2");
  }

  /** The broken disk may be the reason for the new class. */
  @Test
  void templatesAreUpdatedBeforeABrokenMemberIsReplaced() {
    var broken =
        ObservedStates.healthy(3)
            .electing(3)
            .change(3, m -> m.requests = new PodFacts.UserRequests(true, false));
    assertThat(next(FAST, standard(broken).build())).containsExactly(REPLACE_SET);
  }

  @Test
  void joinerIsCreatedOnlyAfterTheTemplatesHaveTheNewClass() {
    var five = ensemble(5, "10Gi", "fast");
    assertThat(next(five, standard().build())).containsExactly(REPLACE_SET);
    assertThat(next(five, replaced().build())).containsExactly("make 5 pods of class fast");
  }

  // A new size at the same time

  @Test
  void smallerSizeReachesTheFirstObserverWhosePvcWasRefused() {
    var tooLarge =
        Ensembles.of(3).observers(1).storage(Ensembles.persistent("100Gi", "standard")).build();
    var state = standard(ObservedStates.healthy(3).observerReplicas(1)).build();
    var sets = new EnumMap<>(state.statefulSets());
    var templates = MemberVolumes.pvcTemplates(tooLarge, Role.OBSERVER);
    sets.computeIfPresent(
        Role.OBSERVER, (_, set) -> new StatefulSetFacts(set.version(), 1, templates, List.of()));
    var corrected =
        Ensembles.of(3).observers(1).storage(Ensembles.persistent("10Gi", "standard")).build();

    assertThat(next(corrected, VolumeStateBuilder.withStatefulSets(state, sets)))
        .containsExactly("orphan the pods of zk-observer");
  }

  @Test
  void volumesOfTheOldClassAreNotExpanded() {
    var larger = ensemble(3, "20Gi", "fast");
    assertThat(next(larger, standard().build())).containsExactly(REPLACE_SET);
    var withNewTemplates = standard().templatesOf(larger);
    assertThat(next(larger, withNewTemplates.build())).containsExactly(REPORTED);
    assertThat(next(larger, withNewTemplates.withStorageClass("data-zk-2", "fast").build()))
        .containsExactly("grow data-zk-2 to 20Gi");
  }

  /** The member's disk may be full. */
  @Test
  void volumeOfTheOldClassIsExpandedIfItsMemberIsDown() {
    var larger = ensemble(3, "20Gi", "fast");
    var oneDown = standard(ObservedStates.healthy(3).electing(3)).templatesOf(larger).build();
    assertThat(next(larger, oneDown)).containsExactly("grow data-zk-2 to 20Gi");
  }

  @Test
  void classAndSizeCanBeRevertedWhileAVolumeHasTheOldSize() {
    var larger = ensemble(3, "20Gi", "fast");
    var one =
        standard()
            .templatesOf(larger)
            .withStorageClass("data-zk-0", "fast")
            .provisioned("data-zk-0", "20Gi");
    assertThat(next(STANDARD, one.build())).containsExactly(REPLACE_SET);
    assertThat(next(FAST, one.build())).containsExactly(REPLACE_SET);
    var all = standard().templatesOf(larger).allProvisioned("20Gi");
    IntStream.range(0, 3).forEach(n -> all.withStorageClass("data-zk-" + n, "fast"));
    assertThat(next(FAST, all.build())).containsExactly("wait for VolumeChangeRefused");
    assertThat(next(STANDARD, all.build())).containsExactly("wait for VolumeChangeRefused");
  }

  /** A replacement is the only way to a larger volume if the driver cannot expand it. */
  @Test
  void memberIsReplacedOnlyAfterTheTemplatesHaveTheNewSize() {
    var larger = ensemble(3, "20Gi", "standard");
    var marked =
        ObservedStates.healthy(3)
            .change(3, m -> m.requests = new PodFacts.UserRequests(true, false));
    assertThat(next(larger, standard(marked).build())).containsExactly(REPLACE_SET);
    assertThat(next(larger, standard(marked).templatesOf(larger).build()))
        .containsExactly("leave [3]");
  }

  /** The corrected spec does not change the PVC that was created with the misspelled class. */
  @Test
  void joinerWithAnUnboundPvcIsAdvisedToBeReplaced() {
    var joining =
        ObservedStates.healthy(3)
            .committed(1, 2)
            .pending(3, "unbound PVC")
            .podCreatedAt(3, ObservedStates.NOW.minusSeconds(901));
    var state =
        standard(joining).withStorageClass("data-zk-2", "standrad").notBound("data-zk-2").build();
    assertThat(message(STANDARD, state))
        .contains("PVC data-zk-2 with StorageClass standrad is not bound")
        .endsWith("kubectl annotate pod zk-2 -n ns --overwrite zookeeper.quorate.dev/replace=true")
        .doesNotContain("back to 2");
  }

  /** The new PVC would get the old class and size again. */
  @Test
  void servingMemberIsNotReplacedWhileTheSizeIsRejected() {
    var marked =
        ObservedStates.healthy(3)
            .change(3, m -> m.requests = new PodFacts.UserRequests(true, false));
    assertThat(next(ensemble(3, "5Gi", "fast"), standard(marked).build()))
        .containsExactly("wait for VolumeChangeRefused");
  }
}
