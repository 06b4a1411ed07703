package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.WarningEvent;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.JoinQueues;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.Container;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the planner creates new pods together, and lets their servers start one at a time. */
class JoinQueueTest {
  private static final Ensemble FIVE = Ensembles.of(5).build();
  private static final MaintenanceWindow CLOSED =
      new MaintenanceWindow("0 2 1 1 *", Duration.ofHours(1), ZoneOffset.UTC);

  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedStates fifthIsNext() {
    return JoinQueues.waiting(ObservedStates.healthy(4).replicas(5), 5);
  }

  private static <T> Stream<T> actions(Plan plan, Class<T> type) {
    return plan.actions().stream().filter(type::isInstance).map(type::cast);
  }

  private static Action.AddPod addition(Plan plan) {
    return actions(plan, Action.AddPod.class).findFirst().orElseThrow();
  }

  private static JoinQueue queueAfter(Plan plan) {
    return MemberRecords.parse(addition(plan).membership().orElseThrow().getData()).joinQueue();
  }

  @Test
  void createsAllPodsAndQueuesAllButTheFirst() {
    var plan = steps.plan(Ensembles.of(7).build(), ObservedStates.healthy(3));

    var set = addition(plan).statefulSet().getSpec();
    assertThat(set.getReplicas()).isEqualTo(7);
    assertThat(set.getTemplate().getSpec().getInitContainers())
        .map(Container::getName)
        .containsExactly(JoinQueue.CONTAINER);
    assertThat(set.getTemplate().getMetadata().getAnnotations())
        .containsEntry(Labels.REVISION, PlannerFixture.revisions(FIVE).voters());
    assertThat(queueAfter(plan).waitingPods().values()).containsExactly("zk-4", "zk-5", "zk-6");
  }

  @Test
  void observersAreQueuedToo() {
    var plan = steps.plan(Ensembles.of(3).observers(3).build(), ObservedStates.healthy(3));

    assertThat(queueAfter(plan).waitingPods())
        .containsOnlyKeys(new MemberId(102), new MemberId(103));
  }

  @Test
  void createsNoPodOnAPvcThatIsBeingDeleted() {
    assertThat(
            steps.nextSteps(
                Ensembles.of(7).build(), ObservedStates.healthy(3).replicas(3).pvcTerminating(6)))
        .containsExactly("make 5 pods");
  }

  @Test
  void createsNoPodWithTheIdOfAnUnmanagedServer() {
    var states = ObservedStates.healthy(3);
    var servers = new ArrayList<>(states.build().recordedServers());
    servers.add(ServerLine.of(new MemberId(5), "zk.elsewhere", Role.OBSERVER));

    assertThat(steps.nextSteps(FIVE, states.committed(new QuorumConfig(9L << 32, servers))))
        .containsExactly("make 4 pods");
  }

  @Test
  void pendingPodKeepsTheNextOneWaitingAndThePdbClosed() {
    var states = JoinQueues.waiting(ObservedStates.healthy(3).replicas(5).pending(4, "no node"), 5);

    assertThat(steps.nextSteps(FIVE, states)).containsExactly("wait for AddingMember zk-3");
    assertThat(steps.lastTopology().data().memberRecords().joinQueue().waitingPods()).hasSize(1);
    assertThat(steps.lastTopology().maxUnavailable()).isZero();
    assertThat(steps.plan(FIVE, states).health().get(new MemberId(5)).message())
        .contains("its turn");
  }

  @Test
  void nextServerStartsOnlyWhileAllVotersAreSynced() {
    var queue = queueAfter(steps.plan(FIVE, fifthIsNext()));

    assertThat(queue.waitingPods()).isEmpty();
    assertThat(queue.startTime(new MemberId(5))).contains(ObservedStates.NOW);
    assertThat(steps.nextSteps(FIVE, fifthIsNext().electing(1)))
        .containsExactly("wait for MemberElecting zk-0");
  }

  /** The second write of one ConfigMap in a reconciliation would be rejected as a conflict. */
  @Test
  void previousPromotionIsRecordedBeforeTheNextServerStarts() {
    var states = JoinQueues.waiting(ObservedStates.healthy(3).replicas(5).synced(4), 5);

    assertThat(steps.nextSteps(FIVE, states.committed(1, 2, 3, 4))).isEmpty();
  }

  @Test
  void kubeletIsPromptedToShowThePodThatItsTurnHasCome() {
    var plan = steps.plan(FIVE, JoinQueues.started(ObservedStates.healthy(4).replicas(5), 5, 0));

    assertThat(actions(plan, Action.RetryStart.class))
        .map(Action.RetryStart::pod)
        .containsExactly("zk-4");
  }

  @ParameterizedTest
  @CsvSource({"900, AddingMember", "901, JoiningTakesLong"})
  void deadlineCountsFromTheMembersTurn(int seconds, String reason) {
    var states = JoinQueues.started(ObservedStates.healthy(4).replicas(5), 5, seconds);

    assertThat(steps.nextSteps(FIVE, states)).containsExactly("wait for " + reason + " zk-4");
  }

  @Test
  void heldGrowthRemovesTheWaitingPodsAndAllowsDrains() {
    var held = Ensembles.of(5).windows(CLOSED).build();

    assertThat(steps.nextSteps(held, fifthIsNext())).containsExactly("keep 4 pods, not [5]");
    steps.plan(held, fifthIsNext().replicas(4).podMissing(5));
    assertThat(steps.lastTopology().maxUnavailable()).isEqualTo(1);
  }

  /** A restarted operator has no slot until a plan asks for one. */
  @Test
  void waitingPodsStayWhileTheEnsembleAsksForAChangeSlot() {
    var state = fifthIsNext().revision(PlannerFixture.revisions(FIVE).voters()).build();

    var plan =
        steps.plan(
            FIVE,
            state,
            new ChangeSlot.Queued(1, List.of("ns/other"), true),
            RecentObservations.NONE);

    assertThat(plan.waitsForChangeSlot()).isTrue();
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
  }

  @Test
  void recoveryOutsideTheWindowCreatesOnlyThePodsThatMayJoin() {
    var state = ObservedStates.healthy(1).revision(PlannerFixture.revisions(FIVE).voters()).build();
    var recovering = state.withRecorded(new RecordedFacts(true, Map.of()));

    assertThat(steps.nextSteps(FIVE, recovering)).containsExactly("make 5 pods");
    assertThat(steps.nextSteps(Ensembles.of(5).windows(CLOSED).build(), recovering))
        .containsExactly("make 3 pods");
  }

  /** An approval from before an upgrade of the operator must stay valid. */
  @Test
  void planForApprovalHasOneStepForEachMember() {
    var ensemble = Ensembles.of(5).requireApproval().build();

    assertThat(outline(steps.plan(ensemble, ObservedStates.healthy(3))))
        .containsExactly("Add zk-3", "Add zk-4");
    assertThat(outline(steps.plan(ensemble, fifthIsNext()))).containsExactly("Add zk-4");
  }

  private static List<String> outline(Plan plan) {
    return plan.pendingSteps().ifKnown().orElseThrow().orElseThrow().outline().lines();
  }

  @Test
  void outdatedPodIsRecreatedBeforeItsTurn() {
    var states = fifthIsNext().revision(PlannerFixture.revisions(FIVE).voters()).revision(5, "old");

    assertThat(steps.nextStepsWithActualRevisions(FIVE, states)).containsExactly("delete zk-4");
  }

  @Test
  void longWaitDoesNotReleaseAChangeThatIsHeldBack() {
    var live =
        addition(steps.plan(FIVE, ObservedStates.healthy(3))).statefulSet().getSpec().getTemplate();
    var states =
        JoinQueues.waiting(ObservedStates.healthy(3).replicas(5).syncing(4), 5)
            .revision(PlannerFixture.revisions(FIVE).voters())
            .template(Role.VOTER, new ObservedPodTemplate(live, Map.of("zoo.cfg", "")));
    var edited = Ensembles.of(5).config("tickTime", "1900").rolloutPaused().build();

    assertThat(steps.nextStepsWithActualRevisions(edited, states))
        .containsExactly("wait for AddingMember zk-3");
  }

  /** Otherwise all new voters would get the change before its canary has passed. */
  @Test
  void rollingRestartGoesBeforeTheQueuedVoters() {
    var states = fifthIsNext().revision(PlannerFixture.revisions(FIVE).voters()).revision(1, "old");
    var paused = Ensembles.of(5).rolloutPaused().build();

    assertThat(steps.nextStepsWithActualRevisions(FIVE, states))
        .containsExactly("keep 4 pods, not [5]");
    states.replicas(4).terminating(5);
    assertThat(steps.nextStepsWithActualRevisions(FIVE, states)).doesNotContain("make 5 pods");
    states.podMissing(5);
    assertThat(steps.nextStepsWithActualRevisions(FIVE, states)).containsExactly("evict zk-0");
    assertThat(steps.nextStepsWithActualRevisions(paused, states))
        .containsExactly("wait for RolloutPaused zk-0");
  }

  /** The user has lowered the replicas from seven to the five that the quota allows. */
  @Test
  void surplusPodsReleaseTheQuotaThatTheNextMemberNeeds() {
    var states = JoinQueues.waiting(ObservedStates.healthy(3).replicas(5).podMissing(4), 6, 7);
    assertThat(steps.nextSteps(FIVE, states)).containsExactly("wait for AddingMember zk-3");

    var refusal = new WarningEvent("FailedCreate", "exceeded quota: pods");
    states.change(4, member -> member.warningEvent = Probed.known(Optional.of(refusal)));

    assertThat(steps.nextSteps(FIVE, states)).containsExactly("delete zk-5");
    assertThat(steps.nextSteps(Ensembles.of(7).build(), states.replicas(7)))
        .containsExactly("wait for PodRefused zk-3");
  }

  @Test
  void brokenVoterIsReplacedWhileAPodIsQueued() {
    var states =
        JoinQueues.waiting(ObservedStates.healthy(4).replicas(5).electing(1), 5)
            .change(1, member -> member.requests = new PodFacts.UserRequests(true, false));

    assertThat(steps.nextSteps(FIVE, states)).singleElement().asString().startsWith("leave [1]");
  }

  @Test
  void messagesDoNotClaimThatAQueuedMemberIsStuckOrHasLeft() {
    var outdated =
        fifthIsNext().revision(PlannerFixture.revisions(FIVE).voters()).revision(5, "old");

    assertThat(actions(steps.planWithActualRevisions(FIVE, outdated), Action.DeletePod.class))
        .map(Action.DeletePod::message)
        .singleElement()
        .asString()
        .startsWith("the pod waits to join");
    assertThat(actions(steps.plan(Ensembles.three(), fifthIsNext()), Action.RemovePods.class))
        .map(Action.RemovePods::message)
        .containsExactly("zk-4 is not in the ensemble");
  }
}
