package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.DataComparisonResult;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.ServerFacts.Totals;
import dev.quorate.ensemble.state.health.MemberExitCode;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedMemberBuilder;
import dev.quorate.testing.ObservedStates;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests when the other voters may restart after one voter runs a new revision. */
class CanaryCheckTest {
  private static final String OLD = "gfr7t5bwxk";
  private static final int SOAK = 60;
  private static final Instant NOW = ObservedStates.NOW;
  private static final Instant LONG_AGO = NOW.minus(Duration.ofDays(9));
  private static final Ensemble THREE = Ensembles.of(3).canary(SOAK).build();
  private static final String CONTINUES = "evict zk-2";
  private static final String SOAKING = "wait for CanarySoaking zk-0";
  private static final String REGRESSED = "wait for CanaryRegressed zk-0";

  private final PlannerFixture steps = new PlannerFixture();

  private static String desiredRevision() {
    return PlannerFixture.revisions(THREE).voters();
  }

  /**
   * Three voters with 2 as the leader. Member 1 has been ready on the new revision for the given
   * time.
   */
  private static ObservedStates canary(long secondsReady) {
    var states = ObservedStates.healthy(3).revision(OLD).revision(1, desiredRevision());
    List.of(2, 3).forEach(id -> states.change(id, m -> m.setHealthySince(LONG_AGO)));
    return states.change(1, m -> m.setHealthySince(NOW.minusSeconds(secondsReady)));
  }

  private static ObservedStates soaked() {
    return canary(SOAK);
  }

  private List<String> next(ObservedStates states) {
    return next(THREE, states);
  }

  private List<String> next(Ensemble ensemble, ObservedStates states) {
    return steps.nextStepsWithActualRevisions(ensemble, states);
  }

  private String message(ObservedStates states) {
    return steps.planWithActualRevisions(THREE, states).blockers().getFirst().message();
  }

  // Soak time

  @Test
  void firstVoterRestartsImmediately() {
    assertThat(next(canary(SOAK).revision(1, OLD))).containsExactly("evict zk-0");
  }

  @Test
  void nextVoterWaitsForTheSoakTime() {
    assertThat(next(canary(0))).containsExactly(SOAKING);
    assertThat(next(canary(SOAK - 1))).containsExactly(SOAKING);
    assertThat(next(canary(SOAK))).containsExactly(CONTINUES);
    assertThat(message(canary(0))).contains("until " + NOW.plusSeconds(SOAK));
  }

  @Test
  void messageIsStableDuringTheSoak() {
    assertThat(message(canary(10))).isEqualTo(message(canary(10).at(NOW.plusMillis(7777))));
  }

  @Test
  void requeueDelayEndsWithTheSoak() {
    assertThat(steps.planWithActualRevisions(THREE, canary(0)).requeueDelay())
        .isEqualTo(Duration.ofSeconds(10));
    assertThat(steps.planWithActualRevisions(THREE, canary(SOAK - 3)).requeueDelay())
        .isBetween(Duration.ofSeconds(3), Duration.ofMillis(3100));
  }

  @Test
  void zeroSoakTimeDisablesTheCanary() {
    assertThat(next(Ensembles.three(), canary(40).change(1, m -> m.restarts = 9)))
        .containsExactly(CONTINUES);
  }

  @Test
  void soakRestartsWhenTheCanaryBecomesReadyAgain() {
    var states = canary(SOAK).change(1, m -> m.readySince = Optional.of(NOW.minusSeconds(5)));
    assertThat(next(states)).containsExactly(SOAKING);
    var since = canary(SOAK).change(1, m -> m.readySince = Optional.empty());
    assertThat(next(since)).containsExactly(SOAKING);
    assertThat(message(since)).isEqualTo(message(since.at(NOW.plusSeconds(9))));
  }

  @Test
  void requestedRestartNeedsNoCanary() {
    var states = canary(5).revision(2, desiredRevision()).revision(3, desiredRevision());
    states.change(3, m -> m.requests = new PodFacts.UserRequests(false, true));
    assertThat(next(settled(states))).containsExactly(CONTINUES);
  }

  @Test
  void observerIsNeverACanaryAndNeverWaitsForOne() {
    var ensemble = Ensembles.of(3).observers(2).canary(SOAK).build();
    var states = ObserversTest.threeVotersAndTwoObservers().revision(OLD);
    var observers = PlannerFixture.revisions(ensemble).observers().orElseThrow();
    assertThat(next(ensemble, settled(states.revision(101, observers))))
        .containsExactly("evict zk-observer-1");
    assertThat(next(ensemble, settled(states.revision(102, observers))))
        .containsExactly("evict zk-0");
  }

  @Test
  void thirdVoterDoesNotWaitAgain() {
    var states =
        soaked()
            .revision(3, desiredRevision())
            .change(3, m -> m.setHealthySince(NOW.minusSeconds(1)));
    assertThat(next(states)).containsExactly("evict zk-1");
  }

  @Test
  void drainThatUpdatesAnotherMemberDoesNotEndTheSoak() {
    var states =
        canary(9)
            .revision(3, desiredRevision())
            .change(3, m -> m.setHealthySince(NOW.minusSeconds(5)));
    assertThat(next(states)).containsExactly(SOAKING);
  }

  @Test
  void pausedRolloutStillBlocksAfterTheSoak() {
    var paused = Ensembles.of(3).canary(SOAK).rolloutPaused().build();
    assertThat(next(paused, soaked())).containsExactly("wait for RolloutPaused zk-2");
  }

  // Rollback and override

  @Test
  void rollbackNeedsNoCanary() {
    var reverted =
        canary(5).revision(1, OLD).revision(2, desiredRevision()).revision(3, desiredRevision());
    assertThat(next(reverted)).containsExactly("evict zk-0");
    assertThat(next(reverted.change(1, m -> m.restarts = 4))).containsExactly("evict zk-0");
  }

  @Test
  void rollbackIgnoresTheHealthOfTheOldRevision() {
    var reverted =
        canary(5).revision(1, OLD).revision(2, desiredRevision()).revision(3, desiredRevision());
    List.of(2, 3).forEach(id -> reverted.change(id, m -> m.setHealthySince(NOW.minusSeconds(30))));
    assertThat(next(reverted)).containsExactly("evict zk-0");
    assertThat(next(reverted.change(2, m -> m.restarts = 4))).containsExactly("evict zk-0");
  }

  @Test
  void partialRollbackDoesNotWaitForTheFirstRevertedMember() {
    var states =
        canary(5)
            .revision(2, desiredRevision())
            .change(3, m -> m.setHealthySince(NOW.minusSeconds(600)));
    assertThat(next(states)).containsExactly(CONTINUES);
  }

  @Test
  void newEditGetsItsOwnCanary() {
    var states = canary(5).revision(1, "neithernor");
    assertThat(next(states)).containsExactly("evict zk-0");
  }

  @Test
  void acceptedCanaryLetsTheRolloutContinue() {
    assertThat(next(canary(5).change(1, m -> m.canaryAccepted = true))).containsExactly(CONTINUES);
    assertThat(next(regressing(m -> m.restarts = 3).change(1, m -> m.canaryAccepted = true)))
        .containsExactly(CONTINUES);
  }

  // Metrics

  private static ObservedStates regressing(Consumer<ObservedMemberBuilder> change) {
    return soaked().change(1, change);
  }

  private static Totals totals(long elections, double fsync, long mismatches) {
    return new Totals(
        OptionalLong.of(elections), OptionalDouble.of(fsync), OptionalLong.of(mismatches));
  }

  private static ObservedStates withTotals(ObservedStates states, int id, Totals totals) {
    return states.change(id, m -> m.totals = Probed.known(totals));
  }

  private static ObservedStates withLoad(
      ObservedStates states, int id, double latency, long outstanding) {
    return states.change(
        id,
        m ->
            m.load =
                Probed.known(
                    new Load(
                        latency,
                        0,
                        9,
                        OptionalLong.of(24),
                        outstanding,
                        5,
                        0,
                        0,
                        OptionalLong.empty(),
                        0)));
  }

  private static ObservedStates settled(ObservedStates states) {
    List.of(1, 2, 3).forEach(id -> states.change(id, m -> m.readySince = Optional.of(LONG_AGO)));
    return states;
  }

  @Test
  void containerRestartBlocksTheRolloutImmediately() {
    assertThat(next(regressing(m -> m.restarts = 1))).containsExactly(REGRESSED);
    assertThat(next(canary(5).change(1, m -> m.restarts = 1))).containsExactly(REGRESSED);
    assertThat(next(soaked().change(3, m -> m.restarts = 7))).containsExactly(CONTINUES);
    assertThat(message(regressing(m -> m.restarts = 2).change(3, m -> m.restarts = 7)))
        .isEqualTo(
            "container restarts: 2 on zk-0, compared with 0 on zk-1, 7 on zk-2; the rollout of"
                + " revision "
                + desiredRevision()
                + " is stopped. Revert the spec, or continue anyway: kubectl annotate pod zk-0 -n ns"
                + " zookeeper.quorate.dev/canary=accepted");
  }

  @Test
  void digestMismatchBlocksTheRolloutUntilDataIsCompared() {
    assertThat(next(withTotals(soaked(), 1, totals(1, 1, 1)))).containsExactly(SOAKING);
    assertThat(next(withTotals(soaked(), 2, totals(1, 1, 1)))).containsExactly(CONTINUES);
  }

  @Test
  void dataComparisonDecidesAfterDigestMismatches() {
    var canary = Set.of(new MemberId(1));
    assertThat(
            planWithComparison(
                    new DataComparisonResult(
                        canary, Map.of(), DataComparisonResult.Verdict.CONSISTENT))
                .actions())
        .hasAtLeastOneElementOfType(Action.EvictPod.class);
    var evidence = Map.of(new MemberId(1), new DataComparisonResult.Evidence("volume", "pod"));
    assertThat(
            planWithComparison(
                    new DataComparisonResult(
                        Set.of(), evidence, DataComparisonResult.Verdict.MEMBER_DIVERGED))
                .blockers())
        .extracting(Blocker::reason)
        .containsExactly(Reason.CANARY_REGRESSED);
  }

  private Plan planWithComparison(DataComparisonResult data) {
    var state = withTotals(soaked(), 1, totals(1, 1, 9)).build();
    return steps.plan(
        THREE, state, new RecentObservations(Map.of(), Optional.empty(), data, Map.of()));
  }

  @Test
  void secondElectionOfTheCanaryBlocksTheRollout() {
    assertThat(next(withTotals(soaked(), 1, totals(2, 1, 0)))).containsExactly(REGRESSED);
    assertThat(next(withTotals(canary(5), 1, totals(2, 1, 0)))).containsExactly(REGRESSED);
    assertThat(next(withTotals(soaked(), 2, totals(4, 1, 0)))).containsExactly(CONTINUES);
    assertThat(message(withTotals(soaked(), 1, totals(2, 1, 0))))
        .startsWith("leader elections: 2 on zk-0, compared with 1 on zk-1, 1 on zk-2");
  }

  @Test
  void canaryWithEphemeralStorageNeedsTwoElections() {
    assertThat(nextIfEphemeral(withTotals(soaked(), 1, totals(2, 1, 0))))
        .containsExactly(CONTINUES);
    assertThat(nextIfEphemeral(withTotals(soaked(), 1, totals(3, 1, 0))))
        .containsExactly(REGRESSED);
  }

  @Test
  void onlyACanaryWithEphemeralStorageMayReportAnEmptyVolume() {
    int wiped = MemberExitCode.DISK_WIPED.code();

    assertThat(nextIfEphemeral(soakedAfterExits(wiped))).containsExactly(CONTINUES);
    assertThat(nextIfEphemeral(soakedAfterExits(1))).containsExactly(REGRESSED);
    assertThat(nextIfEphemeral(soakedAfterExits(1, wiped))).containsExactly(REGRESSED);
    assertThat(nextIfEphemeral(soakedAfterExits(wiped, 1))).containsExactly(REGRESSED);
    assertThat(next(soakedAfterExits(wiped))).containsExactly(REGRESSED);
  }

  private static ObservedStates soakedAfterExits(int... exitCodes) {
    var states = soaked();
    IntStream.of(exitCodes).forEach(code -> states.exited(1, code));
    return states.change(1, m -> m.served = true);
  }

  private List<String> nextIfEphemeral(ObservedStates states) {
    var ephemeral = Ensembles.of(3).canary(SOAK).ephemeral().build();
    return next(
        ephemeral, states.pvcTemplates().revision(1, PlannerFixture.revisions(ephemeral).voters()));
  }

  @Test
  void slowFsyncBlocksTheRolloutAfterTheSoak() {
    assertThat(next(withTotals(soaked(), 1, totals(1, 20.1, 0)))).containsExactly(REGRESSED);
    assertThat(next(withTotals(soaked(), 1, totals(1, 20, 0)))).containsExactly(CONTINUES);
    assertThat(next(withTotals(canary(5), 1, totals(1, 99, 0)))).containsExactly(SOAKING);
    var allAreSlow = withTotals(soaked(), 2, totals(1, 10, 0));
    assertThat(next(withTotals(allAreSlow, 1, totals(1, 30, 0)))).containsExactly(CONTINUES);
    assertThat(next(withTotals(allAreSlow, 1, totals(1, 30.1, 0)))).containsExactly(REGRESSED);
  }

  @Test
  void highLatencyBlocksTheRolloutAfterTheSoak() {
    assertThat(next(withLoad(soaked(), 1, 50.1, 0))).containsExactly(REGRESSED);
    assertThat(next(withLoad(soaked(), 1, 50, 0))).containsExactly(CONTINUES);
    assertThat(next(withLoad(canary(5), 1, 500, 0))).containsExactly(SOAKING);
    var allAreSlow = withLoad(soaked(), 2, 40, 0);
    assertThat(next(withLoad(allAreSlow, 1, 120, 0))).containsExactly(CONTINUES);
    assertThat(next(withLoad(allAreSlow, 1, 120.1, 0))).containsExactly(REGRESSED);
  }

  @Test
  void outstandingRequestsBlockTheRolloutAfterTheSoak() {
    assertThat(next(withLoad(soaked(), 1, 2, 101))).containsExactly(REGRESSED);
    assertThat(next(withLoad(soaked(), 1, 2, 100))).containsExactly(CONTINUES);
    var allAreBusy = withLoad(soaked(), 2, 2, 40);
    assertThat(next(withLoad(allAreBusy, 1, 2, 120))).containsExactly(CONTINUES);
    assertThat(next(withLoad(allAreBusy, 1, 2, 121))).containsExactly(REGRESSED);
  }

  @Test
  void rolloutResumesWhenMetricsRecover() {
    assertThat(next(withLoad(canary(900), 1, 51, 0))).containsExactly(REGRESSED);
    assertThat(next(withLoad(canary(901), 1, 49, 0))).containsExactly(CONTINUES);
  }

  @Test
  void messageRoundsMetricsToOneSignificantDigit() {
    assertThat(message(withLoad(soaked(), 1, 71.3, 0)))
        .isEqualTo(message(withLoad(soaked(), 1, 68.2, 0)))
        .startsWith("average latency in ms: 70 on zk-0, compared with 2 on zk-1, 2 on zk-2");
  }

  @Test
  void unknownMetricsBlockTheRollout() {
    var silent = regressing(m -> m.totals = Probed.unknown("mntr: no answer"));
    assertThat(next(silent)).containsExactly(SOAKING);
    assertThat(message(silent)).contains("mntr: no answer");
    assertThat(steps.planWithActualRevisions(THREE, silent).requeueDelay())
        .isEqualTo(Duration.ofSeconds(1));
    assertThat(next(regressing(m -> m.load = Probed.unknown("no answer"))))
        .containsExactly(SOAKING);
  }

  @Test
  void unreportedMetricIsNotCompared() {
    assertThat(next(regressing(m -> m.totals = Probed.known(Totals.NONE))))
        .containsExactly(CONTINUES);
  }

  @Test
  void stageMessageExplainsTheSoak() {
    var stage = steps.planWithActualRevisions(THREE, canary(0)).stage();
    assertThat(stage.reason()).isEqualTo(Reason.RESTARTING_MEMBERS);
    assertThat(stage.message()).contains("is the canary for revision");
  }

  @Test
  void canaryThatHasJustJoinedNeedsTwoElections() {
    assertThat(next(withTotals(soaked().emptyPvc(1), 1, totals(2, 1, 0))))
        .containsExactly(CONTINUES);
    assertThat(next(withTotals(soaked().emptyPvc(1), 1, totals(3, 1, 0))))
        .containsExactly(REGRESSED);
  }

  @Test
  void onlyThePodInWhichTheCanaryJoinedMayNeedTwoElections() {
    var states = withTotals(soaked(), 1, totals(2, 1, 0));

    assertThat(next(states.change(1, m -> m.joinedPodUid = Optional.of("uid-of-zk-0"))))
        .containsExactly(CONTINUES);
    assertThat(next(states.change(1, m -> m.joinedPodUid = Optional.of("earlier"))))
        .containsExactly(REGRESSED);
  }

  @Test
  void pvcRecordsThePodInWhichAMemberJoined() {
    var laterMembership =
        ObservedStates.healthy(3)
            .change(1, m -> m.joinedPodUid = Optional.of("earlier"))
            .committed(1, 2);

    assertThat(recordedJoiners(soaked().emptyPvc(1))).containsExactly("uid-of-zk-0");
    assertThat(recordedJoiners(laterMembership)).containsExactly("earlier");
    assertThat(recordedJoiners(soaked().withoutFormedRecord())).isEmpty();
  }

  private List<String> recordedJoiners(ObservedStates states) {
    return steps.planWithActualRevisions(THREE, states).actions().stream()
        .filter(Action.AnnotatePvc.class::isInstance)
        .map(action -> ((Action.AnnotatePvc) action).annotations().get(Labels.JOINED_POD))
        .filter(Objects::nonNull)
        .toList();
  }

  @Test
  void replacementWaitsForTheCanary() {
    var states = canary(1).change(3, m -> m.requests = new PodFacts.UserRequests(true, false));
    assertThat(next(states)).containsExactly(SOAKING);
  }
}
