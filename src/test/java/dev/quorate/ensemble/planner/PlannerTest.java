package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import dev.quorate.testing.Renderings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlannerTest {
  private static final MemberScripts SCRIPTS = MemberScripts.fromClasspath();
  private static final ResourceNames NAMES = Ensembles.three().names();

  private final List<Topology> rendered = new ArrayList<>();
  private final Planner planner =
      new Planner(
          (ensemble, topology) -> {
            rendered.add(topology);
            return Renderings.of(ensemble, topology, SCRIPTS);
          },
          new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));

  private Plan plan(Ensemble ensemble, ObservedState state) {
    return planner.plan(ensemble, state);
  }

  private Plan planThree(ObservedStates states) {
    return plan(Ensembles.three(), states.revision(currentRevision()).build());
  }

  /** Returns the revision that the pods of an unchanged three-member ensemble run. */
  private static String currentRevision() {
    return PlannerFixture.revisions(Ensembles.three()).voters();
  }

  private Topology topology() {
    return rendered.getLast();
  }

  private static List<String> describeActions(Plan plan) {
    return plan.actions().stream().map(PlannerTest::describe).toList();
  }

  private static String describe(Action action) {
    return switch (action) {
      case Action.Apply a ->
          "apply %s %s"
              .formatted(a.desired().getKind(), a.desired().getMetadata().getName())
              .replaceAll("config-[a-z0-9]+$", "config-…");
      case Action.CreateSuperuser _ -> "create superuser";
      case Action.CreateCertificates _ -> "create certificates";
      case Action.AnnotatePvc a -> "annotate " + a.pvc();
      case Action.AnswerBootstrap a ->
          "tell %s %s".formatted(a.pods().keySet(), a.allowed() ? "to begin empty" : "to join");
      case Action.Prune p -> "prune " + p.name();
      case Action.DeletePod d -> "delete pod " + d.pod();
      case Action.EvictPod e -> "evict pod " + e.pod();
      case Action.Reconfigure r -> "reconfigure " + r.change();
      case Action.AddPod a -> "add pod of " + a.member();
      case Action.ReplaceVolumes r -> "replace volumes of " + r.pod();
      case Action.RemovePods r -> "remove pods of " + r.members();
      default -> action.getClass().getSimpleName();
    };
  }

  private static List<String> reasons(Plan plan) {
    return plan.blockers().stream()
        .map(b -> b.reason() + b.member().map(m -> " " + m).orElse(""))
        .toList();
  }

  private static LiveObject object(String kind, String name, boolean managed, String... owner) {
    return new LiveObjectBuilder(kind, name)
        .managed(managed)
        .controllerUid(owner.length == 0 ? Optional.empty() : Optional.of(owner[0]))
        .controllerName(owner.length == 0 ? Optional.empty() : Optional.of(owner[1]))
        .build();
  }

  @Test
  void appliesAllObjectsInOrderForANewResource() {
    var plan = planThree(ObservedStates.justCreated(3).withoutFormedRecord());
    assertThat(describeActions(plan))
        .containsExactly(
            "create superuser",
            "apply ServiceAccount zk",
            "apply ConfigMap zk-config-…",
            "apply ConfigMap zk-membership",
            "apply Service zk-members",
            "apply PodDisruptionBudget zk",
            "apply StatefulSet zk",
            "apply Service zk-client",
            "apply Service zk-member-0",
            "apply Service zk-member-1",
            "apply Service zk-member-2",
            "apply Service zk-member-3",
            "apply Service zk-member-4");
    assertThat(plan.stage().reason()).isEqualTo(Reason.FORMING);
    assertThat(topology().formed()).isFalse();
    assertThat(reasons(plan))
        .containsExactly("PodMissing zk-0", "PodMissing zk-1", "PodMissing zk-2");
  }

  @Test
  void recordsTheFormationOnThePvcsFirst() {
    var plan = planThree(ObservedStates.healthy(3).withoutFormedRecord());
    assertThat(describeActions(plan))
        .startsWith("annotate data-zk-0", "annotate data-zk-1", "annotate data-zk-2");
    assertThat(topology().formed()).isTrue();
    assertThat(plan.formedVersion()).contains("100000000");
  }

  @Test
  void doesNotRecordTheVolumeOfAMemberThatIsNotSynced() {
    var plan = planThree(ObservedStates.healthy(3).withoutFormedRecord().syncing(1));
    assertThat(describeActions(plan))
        .startsWith("annotate data-zk-1", "annotate data-zk-2", "apply ServiceAccount zk");
  }

  @Test
  void staysFormedIfAnySingleRecordRemains() {
    var statusOnly = ObservedStates.starting(3).formedInStatus(true);
    var pvcOnly = ObservedStates.healthy(3).formedInStatus(false).electing();
    var membershipOnly =
        ObservedStates.healthy(3)
            .withoutFormedRecord()
            .electing()
            .membership(
                Probed.known(
                    Optional.of(
                        RecordedMemberships.of(servers(1, 2, 3), true, Optional.empty(), false))));
    for (var states : List.of(statusOnly, pvcOnly, membershipOnly)) {
      planThree(states);
      assertThat(topology().formed()).isTrue();
    }
  }

  @Test
  void isNotFormedWhileMembersAreStillElecting() {
    planThree(ObservedStates.starting(3).electing());
    assertThat(topology().formed()).isFalse();
  }

  @Test
  void topologyHasTheCommittedMembersNotTheDesiredOnes() {
    plan(Ensembles.of(5).build(), ObservedStates.healthy(3).build());
    assertThat(topology().servers()).isEqualTo(servers(1, 2, 3));
    assertThat(topology().voterReplicas()).isEqualTo(3);
  }

  @Test
  void keepsTheRecordedMembershipWithoutALeader() {
    var states =
        ObservedStates.healthy(3)
            .electing()
            .membership(
                Probed.known(
                    Optional.of(
                        RecordedMemberships.of(servers(1, 2, 3), true, Optional.empty(), false))));
    plan(Ensembles.of(1).build(), states.build());
    assertThat(topology().servers()).isEqualTo(servers(1, 2, 3));
  }

  @Test
  void recreatedClusterUsesTheVotersOfTheRetainedPvcs() {
    var kept =
        ObservedStates.healthy(3)
            .podMissing(1)
            .podMissing(2)
            .podMissing(3)
            .formedInStatus(false)
            .membership(Probed.known(Optional.empty()));
    plan(Ensembles.of(5).build(), kept.build());
    assertThat(topology()).returns(3, Topology::voterReplicas).returns(true, Topology::formed);
    assertThat(topology().servers()).isEqualTo(servers(1, 2, 3));
  }

  @Test
  void pvcsWithoutAFormedRecordDoNotEndTheBootstrap() {
    planThree(ObservedStates.starting(3).membership(Probed.known(Optional.empty())));
    assertThat(topology().formed()).isFalse();
  }

  @Test
  void changesNothingWhileTheMembershipIsUnreadable() {
    var plan =
        planThree(
            ObservedStates.healthy(3).electing().membership(Probed.unknown("no server line")));
    assertThat(plan.actions()).isEmpty();
    assertThat(plan.stage().reason()).isEqualTo(Reason.MEMBERSHIP_UNKNOWN);
  }

  @Test
  void repairsAnUnreadableMembershipFromTheLeader() {
    var plan = planThree(ObservedStates.healthy(3).membership(Probed.unknown("no server line")));
    assertThat(plan.stage().reason()).isEqualTo(Reason.ENSEMBLE_READY);
    assertThat(describeActions(plan)).contains("apply ConfigMap zk-membership");
  }

  @Test
  void changesNothingOnANameConflict() {
    var plan =
        planThree(ObservedStates.justCreated(3).object(object("Service", "zk-client", false)));
    assertThat(plan.actions()).isEmpty();
    assertThat(reasons(plan)).containsExactly("NameConflict");
    assertThat(plan.stage().message()).contains("Service zk-client");
  }

  @Test
  void waitsForObjectsOfADeletedClusterWithTheSameName() {
    var plan =
        planThree(
            ObservedStates.justCreated(3)
                .object(object("StatefulSet", "zk", true, "old-uid", "zk")));
    assertThat(plan.actions()).isEmpty();
    assertThat(reasons(plan)).containsExactly("CreatingEnsemble");
  }

  @Test
  void adoptsItsOwnObjectsThatLostTheirOwner() {
    var plan = planThree(ObservedStates.healthy(3).object(object("StatefulSet", "zk", true)));
    assertThat(describeActions(plan)).contains("apply StatefulSet zk");
  }

  @Test
  void changesNothingWhilePaused() {
    var plan =
        plan(
            Ensembles.of(3).paused().build(),
            ObservedStates.healthy(3).podFailed(1, "Evicted").build());
    assertThat(plan.actions()).isEmpty();
    assertThat(plan.stage().reason()).isEqualTo(Reason.PAUSED);
    assertThat(plan.health()).hasSize(3);
  }

  @Test
  void replacesAFailedPod() {
    var plan = planThree(ObservedStates.healthy(3).podFailed(3, "Evicted: node was low on memory"));
    assertThat(describeActions(plan)).contains("delete pod zk-2");
    assertThat(plan.actions())
        .contains(
            new Action.DeletePod(
                new MemberId(3),
                "zk-2",
                "uid-of-zk-2",
                "100",
                Reason.HEALING,
                "the pod has terminated: Evicted: node was low on memory"));
  }

  /** A rejected update of the client Service must not prevent healing. */
  @Test
  void replacesAPodBeforeApplyingOptionalObjects() {
    assertThat(describeActions(planThree(ObservedStates.healthy(3).podFailed(3, "Evicted"))))
        .containsSubsequence("apply StatefulSet zk", "delete pod zk-2", "apply Service zk-client");
  }

  /**
   * After a wrong image is corrected, the StatefulSet alone would wait for the broken pod
   * indefinitely.
   */
  @Test
  void replacesAPodThatIsStuckOnAnOutdatedTemplate() {
    var plan =
        plan(
            Ensembles.three(),
            ObservedStates.healthy(3)
                .revision(currentRevision())
                .imageUnavailable(2, "no such image")
                .revision(2, "old")
                .leader(1)
                .build());
    assertThat(describeActions(plan)).contains("delete pod zk-1");
  }

  @Test
  void waitsForAPodThatIsStuckOnTheCurrentTemplate() {
    var plan = planThree(ObservedStates.healthy(3).leader(1).imageUnavailable(2, "no such image"));
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(reasons(plan)).containsExactly("ImageUnavailable zk-1");
  }

  @Test
  void neverDeletesAPodWhoseServerRuns() {
    for (var states :
        List.of(
            ObservedStates.healthy(3).electing(),
            ObservedStates.healthy(3).unreachable(),
            ObservedStates.healthy(3).unreachable(1),
            ObservedStates.healthy(3).syncing(1))) {
      var plan = plan(Ensembles.three(), states.revision("old").build());
      assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    }
  }

  @Test
  void replacesOnePodAtATime() {
    var plan = planThree(ObservedStates.healthy(5).podFailed(1, "Evicted").podFailed(2, "Evicted"));
    assertThat(plan.actions()).filteredOn(Action::isDisruptive).hasSize(1);
  }

  @Test
  void reportsThatScalingWaitsForTheFirstQuorum() {
    var bootstrapping =
        ObservedStates.starting(5).change(1, m -> m.setBootstrapRecord(1, 2, 3, 4, 5));
    var plan = plan(Ensembles.three(), bootstrapping.build());
    assertThat(plan.stage().message())
        .startsWith(
            "waiting for the first quorum of 5 voters (spec.replicas has changed to 3; scaling"
                + " starts after the first quorum, unless you delete the ZookeeperCluster and its PVCs"
                + " and create it again); ");
  }

  @Test
  void reportsMemberHealthEvenIfPlanningFails() {
    var plan =
        planner.planNothing(
            Ensembles.three(),
            ObservedStates.healthy(3).build(),
            Blocker.of(Reason.UNEXPECTED_ERROR, "why"));
    assertThat(plan.actions()).isEmpty();
    assertThat(plan.health()).hasSize(3);
    assertThat(reasons(plan)).containsExactly("UnexpectedError");
  }

  @Test
  void reportsTheMissingMembersWhenTheQuorumIsLost() {
    var plan =
        planThree(ObservedStates.healthy(3).electing(1).podMissing(2).crashLooping(3, 10, 4));
    assertThat(plan.stage().reason()).isEqualTo(Reason.QUORUM_LOST);
    assertThat(plan.stage().message())
        .contains(
            "too few of the 3 voters are serving (a quorum needs 2)",
            "zk-0: the server is running but has not found a leader",
            "zk-1: the pod does not exist",
            "zk-2: the server exited and is restarting: exit code 10",
            "the snapshot or transaction log cannot be read or written");
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
  }

  @Test
  void unreachableReadyMembersMakeTheQuorumUnknownNotLost() {
    var plan =
        planThree(
            ObservedStates.healthy(3)
                .readyButUnreachable(1)
                .readyButUnreachable(2)
                .readyButUnreachable(3));
    assertThat(plan.stage().reason()).isEqualTo(Reason.QUORUM_UNKNOWN);
    var frozen = planThree(ObservedStates.healthy(3).unreachable());
    assertThat(frozen.stage().reason()).isEqualTo(Reason.QUORUM_LOST);
  }

  @Test
  void waitsWhileTwoMembersClaimToLead() {
    var plan = planThree(ObservedStates.healthy(3).alsoLeads(1));
    assertThat(plan.stage().message()).contains("each report that they are the leader");
    assertThat(topology().maxUnavailable()).isZero();
  }

  @Test
  void reportsAVersionMismatchOfTheImage() {
    var plan = planThree(ObservedStates.healthy(3).version(1, "3.9.4"));
    assertThat(reasons(plan)).contains("VersionMismatch zk-0");
  }

  @Test
  void prunesUnusedConfigMapsOnlyInTheSteadyState() {
    var old = object("ConfigMap", "zk-config-old", true, Ensembles.UID, "zk");
    var unmanaged = object("ConfigMap", "zk-config-theirs", false);
    var steady = ObservedStates.healthy(3).object(old).object(unmanaged);
    assertThat(describeActions(planThree(steady))).endsWith("prune zk-config-old");
    var busy = ObservedStates.healthy(3).object(old).syncing(1);
    assertThat(describeActions(planThree(busy))).doesNotContain("prune zk-config-old");
  }

  @Test
  void prunesWithdrawnAccessWhileARuleWaits() {
    var busy =
        ObservedStates.healthy(3)
            .object(object("Service", "zk-outside-0", true, Ensembles.UID, "zk"))
            .object(object("NetworkPolicy", "zk-members", true, Ensembles.UID, "zk"))
            .syncing(1);
    assertThat(describeActions(planThree(busy)))
        .containsOnlyOnce("prune zk-members", "prune zk-outside-0");
  }

  /** The objects are from a larger or more restricted ensemble, before an orphaning deletion. */
  @Test
  void adoptsOwnerlessObjectsThatAreNoLongerApplied() {
    var state =
        ObservedStates.healthy(3)
            .object(object("Service", "zk-member-1", true))
            .object(object("Service", "zk-member-6", true))
            .object(object("Service", "zk-member-7", false))
            .object(object("Service", "zk-outside-0", true))
            .object(object("NetworkPolicy", "zk-members", true));
    assertThat(planThree(state).actions())
        .filteredOn(Action.AdoptObject.class::isInstance)
        .extracting(action -> ((Action.AdoptObject) action).name())
        .containsExactlyInAnyOrder("zk-member-6", "zk-outside-0", "zk-members");
  }

  @Test
  void requeuesSoonerWhileWaiting() {
    assertThat(planThree(ObservedStates.healthy(3)).requeueDelay()).hasSeconds(10);
    assertThat(planThree(ObservedStates.starting(3)).requeueDelay()).hasSeconds(1);
  }

  @Test
  void equalStatesGiveEqualPlans() {
    assertThat(planThree(ObservedStates.healthy(3).syncing(2)))
        .isEqualTo(planThree(ObservedStates.healthy(3).syncing(2)));
  }

  private static List<ServerLine> servers(int... ids) {
    return IntStream.of(ids)
        .mapToObj(id -> NAMES.serverLine(new MemberId(id), Role.VOTER))
        .toList();
  }
}
