package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PendingStep;
import dev.quorate.ensemble.plan.PendingSteps;
import dev.quorate.ensemble.plan.PendingSteps.Approval;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.VolumeStateBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests manual approval: which steps are published, how long an approval is valid, and what needs
 * none.
 */
class PendingStepsTest {
  private static final Instant NOW = ObservedStates.NOW;
  private static final String OLD = "gfr7t5bwxk";
  private static final String QUORUM_OF_THREE = "3 of 3 voters synced, majority is 2, may lose 1";

  private final PlannerFixture steps = new PlannerFixture();

  private static Ensembles three() {
    return Ensembles.of(3);
  }

  /** Three voters with 2 as the leader. All except the given ones run an older revision. */
  private static ObservedStates outdatedExcept(Integer... updated) {
    var states = ObservedStates.healthy(3).revision(OLD);
    var desired = PlannerFixture.revisions(Ensembles.three()).voters();
    List.of(updated).forEach(id -> states.revisionOfPod(id, desired));
    return states;
  }

  private static Optional<PendingSteps> pendingSteps(Plan plan) {
    return plan.pendingSteps().ifKnown().flatMap(pendingSteps -> pendingSteps);
  }

  private PendingSteps pendingSteps(Ensembles ensemble, ObservedStates states) {
    return pendingSteps(steps.planWithActualRevisions(ensemble.build(), states)).orElseThrow();
  }

  private List<String> next(Ensembles ensemble, ObservedStates states) {
    return steps.nextStepsWithActualRevisions(ensemble.build(), states);
  }

  private static List<String> describe(PendingSteps pendingSteps) {
    return pendingSteps.steps().stream()
        .map(s -> "%s %s: %s".formatted(s.kind().text(), s.subject(), s.quorumImpact().describe()))
        .toList();
  }

  // Published steps

  @Test
  void eachRestartShowsItsQuorumImpact() {
    assertThat(describe(pendingSteps(three().requireApproval(), outdatedExcept())))
        .containsExactly(
            "Restart zk-0: "
                + QUORUM_OF_THREE
                + "; may lose 0 during the step; afterward unchanged",
            "Restart zk-2: "
                + QUORUM_OF_THREE
                + "; may lose 0 during the step; afterward unchanged",
            "Restart zk-1: "
                + QUORUM_OF_THREE
                + "; may lose 0 during the step; afterward unchanged; causes one leader election");
  }

  @Test
  void secondVoterWaitsForTheFirstAsItsCanary() {
    var plan = pendingSteps(three().requireApproval().canary(600), outdatedExcept());

    assertThat(plan.steps())
        .extracting(PendingStep::canary)
        .containsExactly(
            Optional.empty(),
            Optional.of(new PendingStep.Canary("zk-0", Duration.ofMinutes(10), Optional.empty())),
            Optional.empty());
    assertThat(plan.hash())
        .isEqualTo(pendingSteps(three().requireApproval(), outdatedExcept()).hash());
  }

  @Test
  void runningCanaryIsListedUntilItPassesOrIsAccepted() {
    assertThat(canaries(canaryReadyFor(10)))
        .containsExactly(
            new PendingStep.Canary(
                "zk-0", Duration.ofMinutes(10), Optional.of(NOW.plusSeconds(590))));
    assertThat(canaries(canaryReadyFor(600))).isEmpty();
    assertThat(canaries(canaryReadyFor(10).change(1, m -> m.canaryAccepted = true))).isEmpty();
  }

  @Test
  void rollbackAndRestartRequestHaveNoCanary() {
    assertThat(canaries(canaryReadyFor(10_000).change(1, m -> m.restarts = 1))).isEmpty();
    assertThat(canaries(outdatedExcept(1, 2, 3).restartRequested(1).restartRequested(3))).isEmpty();
  }

  /** The other members have been ready for 9,999 seconds. */
  private static ObservedStates canaryReadyFor(int seconds) {
    return outdatedExcept(1)
        .change(1, m -> m.setHealthySince(NOW.minusSeconds(seconds)))
        .change(2, m -> m.setHealthySince(NOW.minusSeconds(9999)))
        .change(3, m -> m.setHealthySince(NOW.minusSeconds(9999)));
  }

  private List<PendingStep.Canary> canaries(ObservedStates states) {
    return pendingSteps(three().requireApproval().canary(600), states).steps().stream()
        .flatMap(step -> step.canary().stream())
        .toList();
  }

  @Test
  void addingMembersShowsTheNewQuorumSize() {
    assertThat(describe(pendingSteps(Ensembles.of(5).requireApproval(), outdatedExcept(1, 2, 3))))
        .containsExactly(
            "Add zk-3: "
                + QUORUM_OF_THREE
                + "; may lose 1 during the step; afterward 4 of 4 voters synced, majority is 3, may lose 1",
            "Add zk-4: 4 of 4 voters synced, majority is 3, may lose 1; may lose 1 during the"
                + " step; afterward 5 of 5 voters synced, majority is 3, may lose 2");
  }

  @Test
  void restartOfTheOnlyVoterShowsAnOutage() {
    var alone = ObservedStates.healthy(1).revision(OLD);
    assertThat(describe(pendingSteps(Ensembles.of(1).requireApproval(), alone)))
        .containsExactly(
            "Restart zk-0: 1 of 1 voters synced, majority is 1, may lose 0; outage during the"
                + " step; afterward unchanged; causes one leader election");
  }

  @Test
  void outlineMarksTheLeaderElection() {
    var five = ObservedStates.healthy(5).leader(5).revision(OLD);
    assertThat(pendingSteps(three().requireApproval(), five).outline().lines())
        .map(line -> line.replaceFirst("(\\w+ \\S+) .*", "$1"))
        .containsExactly(
            "Remove zk-3",
            "Remove zk-4",
            "Election",
            "Restart zk-0",
            "Restart zk-1",
            "Restart zk-2");
  }

  @Test
  void volumeExpansionsAreListed() {
    var larger = three().storage(Ensembles.persistent("20Gi")).requireApproval().build();
    var revision = PlannerFixture.revisions(larger).voters();
    ObservedState state =
        VolumeStateBuilder.of(Role.VOTER, ObservedStates.healthy(3).revision(revision).build())
            .build();
    var plan = steps.plan(larger, state);
    assertThat(pendingSteps(plan).orElseThrow().steps())
        .extracting(PendingStep::description)
        .containsExactly(
            "expanding PVC data-zk-0 from 10Gi to 20Gi",
            "expanding PVC data-zk-2 from 10Gi to 20Gi",
            "expanding PVC data-zk-1 from 10Gi to 20Gi");
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
  }

  @Test
  void noStepsArePublishedWithoutApprovalModeOrChanges() {
    assertThat(pendingSteps(steps.planWithActualRevisions(three().build(), outdatedExcept())))
        .isEmpty();
    assertThat(
            steps
                .planWithActualRevisions(three().requireApproval().build(), outdatedExcept(1, 2, 3))
                .pendingSteps())
        .isEqualTo(Probed.known(Optional.empty()));
  }

  @Test
  void stepsAreUnknownWithoutALeader() {
    var plan =
        steps.planWithActualRevisions(
            three().requireApproval().build(), outdatedExcept().electing());
    assertThat(plan.pendingSteps()).isInstanceOf(Probed.Unknown.class);
  }

  @Test
  void neverReadyMemberIsFirstInPreviewAndExecution() {
    var stuck = outdatedExcept().podNotReady(3);
    var pendingSteps = pendingSteps(three().requireApproval(), stuck);
    assertThat(pendingSteps.steps())
        .extracting(PendingStep::subject)
        .containsExactly("zk-2", "zk-0", "zk-1");
    assertThat(next(three().requireApproval(pendingSteps.hash()), stuck))
        .containsExactly("evict zk-2");
  }

  @Test
  void windowsPausesAndCanariesDoNotChangeTheOutline() {
    var never = new MaintenanceWindow("0 2 * * 6", Duration.ofHours(4), ZoneOffset.UTC);
    var planOutline = pendingSteps(three().requireApproval(), outdatedExcept()).outline();
    assertThat(pendingSteps(three().requireApproval().windows(never), outdatedExcept()).outline())
        .isEqualTo(planOutline);
    assertThat(pendingSteps(three().requireApproval().rolloutPaused(), outdatedExcept()).outline())
        .isEqualTo(planOutline);
    assertThat(pendingSteps(three().requireApproval().canary(600), outdatedExcept()).outline())
        .isEqualTo(planOutline);
  }

  @Test
  void approvalStaysValidDuringAndAfterTheCanarySoak() {
    var whole = pendingSteps(three().requireApproval().canary(600), outdatedExcept());
    var soaks = outdatedExcept(1).publishedPlan(whole.outline().lines());
    List.of(2, 3).forEach(id -> soaks.change(id, m -> m.setHealthySince(NOW.minusSeconds(9999))));
    soaks.change(1, m -> m.setHealthySince(NOW.minusSeconds(60)));
    var canary = three().requireApproval(whole.hash()).canary(600);
    assertThat(pendingSteps(canary, soaks).approval()).isEqualTo(Approval.APPROVED);
    assertThat(next(canary, soaks)).containsExactly("wait for CanarySoaking zk-0");
    soaks.at(NOW.plusSeconds(601));
    assertThat(next(canary, soaks)).containsExactly("evict zk-2");
  }

  @Test
  void equalStatesGiveEqualSteps() {
    assertThat(pendingSteps(three().requireApproval(), outdatedExcept()))
        .isEqualTo(pendingSteps(three().requireApproval(), outdatedExcept()));
  }

  // Waiting for approval

  @Test
  void disruptionWaitsForApproval() {
    var plan = steps.planWithActualRevisions(three().requireApproval().build(), outdatedExcept());
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.stage().reason()).isEqualTo(Reason.WAITING_FOR_APPROVAL);
    assertThat(plan.blockers())
        .extracting(Blocker::message)
        .containsExactly(
            "the plan in status.plan (steps: 3) needs your approval: kubectl -n ns annotate zkc/zk"
                + " zookeeper.quorate.dev/approve="
                + pendingSteps(plan).orElseThrow().hash()
                + " --overwrite --field-manager=flux-client-side-apply");
  }

  @Test
  void approvedPlanStarts() {
    String hash = pendingSteps(three().requireApproval(), outdatedExcept()).hash();
    assertThat(next(three().requireApproval(hash), outdatedExcept())).containsExactly("evict zk-0");
  }

  @Test
  void approvalOfADifferentPlanIsReportedAsOutdated() {
    var plan =
        steps.planWithActualRevisions(three().requireApproval("another").build(), outdatedExcept());
    assertThat(pendingSteps(plan).orElseThrow().approval()).isEqualTo(Approval.OUTDATED);
  }

  @Test
  void healingNeedsNoApproval() {
    var failed = outdatedExcept().podFailed(1, "evicted");
    assertThat(next(three().requireApproval(), failed)).containsExactly("delete zk-0");
  }

  @Test
  void operationInProgressFinishesWithoutApproval() {
    var joining = outdatedExcept(1, 2, 3).replicas(4).synced(4).revisionOfPod(4, OLD);
    assertThat(next(Ensembles.of(5).requireApproval(), joining))
        .singleElement()
        .asString()
        .startsWith("join server.4=");
  }

  // Validity of an approval

  /** Returns the steps after the first of three restarts, which were approved together. */
  private PendingSteps afterFirstRestart(ObservedStates states) {
    var whole = pendingSteps(three().requireApproval(), outdatedExcept());
    return pendingSteps(
        three().requireApproval(whole.hash()), states.publishedPlan(whole.outline().lines()));
  }

  @Test
  void oneApprovalCoversAllStepsOfThePlan() {
    var pendingSteps = afterFirstRestart(outdatedExcept(1));
    assertThat(pendingSteps.approval()).isEqualTo(Approval.APPROVED);
    assertThat(pendingSteps.hash())
        .isEqualTo(pendingSteps(three().requireApproval(), outdatedExcept()).hash());
    assertThat(pendingSteps.completedSteps()).isEqualTo(1);
    assertThat(afterFirstRestart(outdatedExcept(1).terminating(3)).approval())
        .isEqualTo(Approval.APPROVED);
  }

  @Test
  void leaderChangeInvalidatesTheApproval() {
    assertThat(afterFirstRestart(outdatedExcept(1).leader(3)).approval())
        .isEqualTo(Approval.OUTDATED);
  }

  @Test
  void differentOutdatedMemberInvalidatesTheApproval() {
    assertThat(afterFirstRestart(outdatedExcept(3)).approval()).isEqualTo(Approval.OUTDATED);
  }

  @Test
  void specChangeInvalidatesTheApproval() {
    var whole = pendingSteps(three().requireApproval(), outdatedExcept());
    var edited = three().config("tickTime", "1900").requireApproval(whole.hash());
    var states = outdatedExcept().publishedPlan(whole.outline().lines());
    assertThat(pendingSteps(edited, states).approval()).isEqualTo(Approval.OUTDATED);
  }

  @Test
  void lostOrForgedStatusApprovesNothing() {
    var whole = pendingSteps(three().requireApproval(), outdatedExcept());
    for (List<String> outline : List.of(List.<String>of(), List.of("Restart zk-2"))) {
      var states = outdatedExcept(1).publishedPlan(outline);
      assertThat(pendingSteps(three().requireApproval(whole.hash()), states).approval())
          .isEqualTo(Approval.OUTDATED);
    }
    var rest = pendingSteps(three().requireApproval(), outdatedExcept(1));
    var forged = outdatedExcept(1).publishedPlan(rest.outline().lines());
    assertThat(pendingSteps(three().requireApproval(whole.hash()), forged).approval())
        .isEqualTo(Approval.OUTDATED);
  }

  @Test
  void outlineIdentifiesAPodByItsFingerprint() {
    assertThat(
            pendingSteps(three().requireApproval(), outdatedExcept()).outline().lines().getFirst())
        .matches("Restart zk-0 [a-z0-9]{10}");
  }
}
