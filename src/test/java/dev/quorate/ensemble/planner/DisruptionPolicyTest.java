package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.Named;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.planner.policy.DisruptionPolicy;
import dev.quorate.ensemble.planner.repair.DataDamageCheck;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.RepairMark;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.VolumeStateBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which actions the disruption policy blocks and which continue regardless. */
class DisruptionPolicyTest {
  private static final Instant NOW = ObservedStates.NOW;
  private static final Ensemble THREE = Ensembles.three();

  /** Returns a planner whose policy blocks every disruption until the given time. */
  private static PlannerFixture blockedUntil(Instant until) {
    var blocker = Blocker.of(Reason.PAUSED, "not now");
    return new PlannerFixture(
        new DisruptionPolicy(
            List.of(
                new Named<>(
                    "closed", (_, _) -> Optional.of(new DisruptionBlocker(blocker, until))))));
  }

  private final PlannerFixture blocked = blockedUntil(NOW.plusSeconds(60));
  private final PlannerFixture unblocked = new PlannerFixture();

  private static ObservedStates outdated() {
    return ObservedStates.healthy(3).revision("gfr7t5bwxk");
  }

  private static ObservedStates withReplaceRequest(ObservedStates states, int id) {
    return states.change(id, m -> m.requests = new PodFacts.UserRequests(true, false));
  }

  private static ObservedStates corrupt(ObservedStates states, int id) {
    var exit = new Exit(1, "Error", "java.lang.RuntimeException: Unable to run quorum server ");
    return states.change(id, m -> m.setCrashLooping(exit, DataDamageCheck.MIN_CRASHES));
  }

  private void assertBlocked(Ensemble ensemble, ObservedStates states, String step) {
    assertThat(unblocked.nextSteps(ensemble, states))
        .hasSize(1)
        .first()
        .asString()
        .startsWith(step);
    assertThat(blocked.nextSteps(ensemble, states)).containsExactly("wait for Paused");
  }

  private void assertNotBlocked(Ensemble ensemble, ObservedStates states, String step) {
    assertThat(unblocked.nextSteps(ensemble, states))
        .hasSize(1)
        .first()
        .asString()
        .startsWith(step);
    assertThat(blocked.nextSteps(ensemble, states))
        .isEqualTo(unblocked.nextSteps(ensemble, states));
  }

  // Blocked disruptions

  @Test
  void restartIsBlocked() {
    assertThat(unblocked.nextStepsWithActualRevisions(THREE, outdated()))
        .containsExactly("evict zk-0");
    assertThat(blocked.nextStepsWithActualRevisions(THREE, outdated()))
        .containsExactly("wait for Paused");
  }

  /** A maintenance window delays new members as well as restarts. */
  @Test
  void addingAMemberIsBlocked() {
    assertBlocked(Ensembles.of(5).build(), ObservedStates.healthy(3), "make 5 pods");
  }

  @Test
  void removingAServingMemberIsBlocked() {
    assertBlocked(THREE, ObservedStates.healthy(5), "leave [5]");
  }

  @Test
  void replacingAServingMemberIsBlocked() {
    assertBlocked(THREE, withReplaceRequest(ObservedStates.healthy(3), 3), "leave [3]");
  }

  @Test
  void volumeExpansionIsBlocked() {
    var larger = Ensembles.of(3).storage(Ensembles.persistent("20Gi")).build();
    assertThat(nextOf(unblocked, larger)).containsExactly("grow data-zk-0 to 20Gi");
    assertThat(nextOf(blocked, larger)).containsExactly("wait for Paused");
  }

  private static List<String> nextOf(PlannerFixture steps, Ensemble larger) {
    var revision = PlannerFixture.revisions(larger).voters();
    var state =
        VolumeStateBuilder.of(Role.VOTER, ObservedStates.healthy(3).revision(revision).build())
            .build();
    return steps.nextSteps(larger, state);
  }

  /** The later rules are not safe for an ensemble that cannot tolerate a failure. */
  @Test
  void blockedJoinSkipsLaterRulesWhileAnUnmanagedVoterIsDown() {
    var unmanaged = ServerLine.of(new MemberId(7), "zk.elsewhere", Role.VOTER);
    var lines =
        new ArrayList<>(
            ObservedStates.healthy(3).build().quorum().config().ifKnown().orElseThrow().servers());
    lines.add(unmanaged);
    var away = ObservedStates.healthy(3).committed(new QuorumConfig(9L << 32, lines)).formed();
    var five = Ensembles.of(5).build();
    assertThat(unblocked.nextSteps(five, away)).containsExactly("make 5 pods");
    assertThat(blocked.nextSteps(five, away))
        .containsExactly("wait for VoterNotSynced server.7", "wait for Paused");
  }

  // Operations in progress

  @Test
  void joinInProgressIsCompleted() {
    var joining = ObservedStates.healthy(3).replicas(4);
    assertNotBlocked(Ensembles.of(5).build(), joining.lagging(4, 500), "join server.4=");
  }

  @Test
  void podOfARemovedMemberIsDeleted() {
    assertNotBlocked(THREE, ObservedStates.healthy(4).committed(1, 2, 3), "keep 3 pods, not [4]");
  }

  @Test
  void replacementInProgressIsCompleted() {
    var left = withReplaceRequest(ObservedStates.healthy(3).committed(1, 2), 3);
    assertNotBlocked(THREE, left, "delete zk-2 and its volumes");
  }

  /** Two voters tolerate no failure, so the third is added, or the second removed, immediately. */
  @Test
  void scalingNeverPausesAtTwoVoters() {
    assertNotBlocked(THREE, ObservedStates.healthy(2), "make 3 pods");
    assertNotBlocked(Ensembles.of(1).build(), ObservedStates.healthy(2), "leave [2]");
    assertBlocked(THREE, ObservedStates.healthy(1), "make 3 pods");
    assertBlocked(Ensembles.of(1).build(), ObservedStates.healthy(3), "leave [3]");
  }

  /** Otherwise a node could not be drained for as long as the window is closed. */
  @Test
  void blockedRemovalAllowsEvictions() {
    blocked.plan(THREE, ObservedStates.healthy(5));
    assertThat(blocked.lastTopology().maxUnavailable()).isEqualTo(1);
    unblocked.plan(THREE, ObservedStates.healthy(5));
    assertThat(unblocked.lastTopology().maxUnavailable()).isZero();
  }

  @Test
  void policyIsCheckedAgainBeforeTheNextMember() {
    var joined = ObservedStates.healthy(4);
    assertBlocked(Ensembles.of(5).build(), joined, "make 5 pods");
  }

  // Healing

  @Test
  void failedPodIsReplaced() {
    var five = Ensembles.of(5).build();
    var states = withReplaceRequest(ObservedStates.healthy(5), 2).podFailed(5, "Evicted");
    assertNotBlocked(five, states, "delete zk-4");
  }

  @Test
  void damagedDataIsRepaired() {
    var marked =
        corrupt(ObservedStates.healthy(3), 3)
            .change(3, m -> m.repair = Optional.of(new RepairMark("uid-of-zk-2", NOW)));
    assertNotBlocked(THREE, marked, "leave [3]");
  }

  @Test
  void nonServingMemberIsRemovedOrReplaced() {
    assertNotBlocked(THREE, ObservedStates.healthy(5).unreachable(5), "leave [5]");
    assertNotBlocked(
        THREE, withReplaceRequest(corrupt(ObservedStates.healthy(3), 3), 3), "leave [3]");
  }

  @Test
  void externallyRemovedMemberRejoins() {
    var taken = ObservedStates.healthy(3).committed(1, 2);
    assertNotBlocked(THREE, taken, "join server.3=");
  }

  // Status

  @Test
  void ruleBlockersAreReportedWithThePolicyBlocker() {
    var ensemble = Ensembles.of(3).observers(1).build();
    var current = PlannerFixture.revisions(ensemble).observers().orElseThrow();
    var joining = outdated().observerReplicas(1).creating(101).revisionOfPod(101, current);
    assertThat(blocked.planWithActualRevisions(ensemble, joining).blockers())
        .extracting(Blocker::reason)
        .containsExactly(Reason.ADDING_MEMBER, Reason.PAUSED);
  }

  @Test
  void stageReportsTheBlockerAndTheNextStep() {
    var stage = blocked.planWithActualRevisions(THREE, outdated()).stage();
    assertThat(stage.reason()).isEqualTo(Reason.PAUSED);
    assertThat(stage.message())
        .startsWith("not now; next: 3 of 3 members still have to restart; restarting zk-0");
  }

  @Test
  void requeueDelayFollowsTheBlockerWithinTheIntervals() {
    assertThat(requeue(NOW.plusMillis(4500))).isEqualTo(Duration.ofMillis(4500));
    assertThat(requeue(NOW.minusSeconds(60))).isEqualTo(Duration.ofSeconds(1));
    assertThat(requeue(NOW.plusSeconds(3600))).isEqualTo(Duration.ofSeconds(10));
    assertThat(requeue(Instant.MAX)).isEqualTo(Duration.ofSeconds(10));
  }

  private static Duration requeue(Instant until) {
    return blockedUntil(until).planWithActualRevisions(THREE, outdated()).requeueDelay();
  }

  @Test
  void onlyTheFirstBlockingGateIsReported() {
    DisruptionPolicy.Gate allowing = (_, _) -> Optional.empty();
    DisruptionPolicy.Gate first = (_, next) -> Optional.of(blocker(next.stage().reason().text()));
    DisruptionPolicy.Gate second = (_, _) -> Optional.of(blocker("second"));
    var steps =
        new PlannerFixture(
            new DisruptionPolicy(
                List.of(
                    new Named<>("allowing", allowing),
                    new Named<>("first", first),
                    new Named<>("second", second))));
    assertThat(steps.planWithActualRevisions(THREE, outdated()).blockers())
        .extracting(Blocker::message)
        .containsExactly("RestartingMembers");
  }

  // Maintenance windows

  private static Plan planWithWindow(String schedule) {
    var berlin = ZoneId.of("Europe/Berlin");
    var window = new MaintenanceWindow(schedule, Duration.ofHours(4), berlin);
    return new PlannerFixture()
        .planWithActualRevisions(Ensembles.of(3).windows(window).build(), outdated());
  }

  @Test
  void changesWaitForTheWindowAndReportItsOpening() {
    var plan = planWithWindow("0 2 * * 6");
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.stage().reason()).isEqualTo(Reason.WAITING_FOR_WINDOW);
    assertThat(plan.blockers().getFirst().message())
        .isEqualTo(
            "the next maintenance window (spec.rollout.windows) opens at"
                + " 2026-07-04T02:00+02:00[Europe/Berlin]");
    assertThat(plan.requeueDelay()).isEqualTo(Duration.ofSeconds(10));
    assertThat(planWithWindow("0 11 * * *").actions()).anyMatch(Action::isDisruptive);
  }

  @Test
  void healingIgnoresMaintenanceWindows() {
    var window = new MaintenanceWindow("0 2 * * 6", Duration.ofHours(4), ZoneId.of("UTC"));
    var ensemble = Ensembles.of(3).windows(window).build();
    assertThat(unblocked.nextSteps(ensemble, ObservedStates.healthy(3).podFailed(3, "Evicted")))
        .containsExactly("delete zk-2");
  }

  // Order of the gates

  private static Plan planWithAllGates(ChangeSlot slot, Instant now, String... given) {
    var window = new MaintenanceWindow("0 2 * * 6", Duration.ofHours(4), ZoneId.of("UTC"));
    var ensemble = Ensembles.of(3).windows(window).requireApproval(given).build();
    return planner().plan(ensemble, outdated().at(now).build(), slot, RecentObservations.NONE);
  }

  @Test
  void gatesAreCheckedInTheOrderApprovalWindowSlot() {
    var later = new ChangeSlot.Queued(1, List.of("a/zk"), true);
    var saturday = Instant.parse("2026-07-04T03:00:00Z");
    var shown = planWithAllGates(later, NOW);
    assertThat(shown.stage().reason()).isEqualTo(Reason.WAITING_FOR_APPROVAL);
    assertThat(shown.waitsForChangeSlot()).isFalse();
    String hash = shown.pendingSteps().ifKnown().orElseThrow().orElseThrow().hash();
    assertThat(planWithAllGates(later, saturday).stage().reason())
        .isEqualTo(Reason.WAITING_FOR_APPROVAL);
    assertThat(planWithAllGates(later, NOW, hash).stage().reason())
        .isEqualTo(Reason.WAITING_FOR_WINDOW);
    assertThat(planWithAllGates(later, NOW, hash).waitsForChangeSlot()).isFalse();
    assertThat(planWithAllGates(later, saturday, hash).waitsForChangeSlot()).isTrue();
    assertThat(planWithAllGates(ChangeSlot.granted(), saturday, hash).actions())
        .anyMatch(Action::isDisruptive);
  }

  // Change slots

  private static Plan planWithSlot(ChangeSlot slot) {
    return planner().plan(THREE, outdated().build(), slot, RecentObservations.NONE);
  }

  private static Planner planner() {
    return new Planner(
        (ensemble, topology) -> Renderings.of(ensemble, topology, MemberScripts.fromClasspath()),
        new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));
  }

  @Test
  void nextClusterInTheQueueReportsTheSlotHolders() {
    var next = planWithSlot(new ChangeSlot.Queued(2, List.of("a/zk", "b/zk"), true));
    assertThat(next.waitsForChangeSlot()).isTrue();
    assertThat(next.stage().reason()).isEqualTo(Reason.WAITING_FOR_TURN);
    assertThat(next.blockers().getFirst().message()).endsWith("to finish changing a/zk, b/zk");
    assertThat(next.requeueDelay()).isEqualTo(Duration.ofSeconds(1));
    assertThat(next.actions()).noneMatch(Action::isDisruptive);
    assertThat(planWithSlot(ChangeSlot.granted()).waitsForChangeSlot()).isFalse();
  }

  /** Many clusters can then wait without a status update each time a slot is released. */
  @Test
  void planOfOtherQueuedClustersIgnoresTheSlotHolders() {
    var one = planWithSlot(new ChangeSlot.Queued(2, List.of("a/zk", "b/zk"), false));
    var two = planWithSlot(new ChangeSlot.Queued(2, List.of("c/zk", "d/zk"), false));
    assertThat(one).isEqualTo(two);
    assertThat(one.requeueDelay()).isEqualTo(Duration.ofSeconds(10));
  }

  private static DisruptionBlocker blocker(String message) {
    return new DisruptionBlocker(Blocker.of(Reason.PAUSED, message), NOW);
  }
}
