package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.NamedRule;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.Plan.Outcome;
import dev.quorate.ensemble.planner.adjust.Adjustment;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.JoinQueues;
import dev.quorate.testing.ObservedStates;
import org.junit.jupiter.api.Test;

/** Tests that a plan has its outcome, and names the rules and gates that decided it. */
class DecisionOrderTest {
  private final PlannerFixture planner = new PlannerFixture();

  private static void assertDecision(Plan plan, Outcome outcome, String... names) {
    assertThat(plan.stage().decidedBy()).containsExactly(names);
    assertThat(plan.outcome()).isEqualTo(outcome);
  }

  private static ObservedStates outdated() {
    return ObservedStates.healthy(3).revision("old");
  }

  @Test
  void everyRuleHasItsOwnName() {
    assertThat(DecisionOrder.RULES)
        .extracting(rule -> ((NamedRule) rule).name())
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[A-Za-z.]+"));
  }

  @Test
  void adjustmentsAreListedInTheOrderInWhichTheyRun() {
    assertThat(DecisionOrder.ADJUSTMENTS).extracting(Adjustment::name).doesNotHaveDuplicates();
    assertThat(DecisionOrder.ADJUSTMENTS)
        .extracting(entry -> entry instanceof Adjustment.OfDecision)
        .isSorted();
  }

  @Test
  void noRuleDecidesInTheSteadyState() {
    assertDecision(
        planner.plan(Ensembles.three(), ObservedStates.healthy(3)), Outcome.RULES_EVALUATED);
  }

  @Test
  void closedPolicyGateFollowsItsRule() {
    assertDecision(
        planner.planWithActualRevisions(Ensembles.of(3).requireApproval().build(), outdated()),
        Outcome.RULES_EVALUATED,
        "RollingRestartRule",
        "ApprovalGate");
  }

  @Test
  void closedRestartGateFollowsItsRule() {
    var ensemble = Ensembles.of(3).canary(Integer.MAX_VALUE).build();
    var states = outdated().revisionOfPod(1, PlannerFixture.revisions(ensemble).voters());
    assertDecision(
        planner.planWithActualRevisions(ensemble, states),
        Outcome.RULES_EVALUATED,
        "RollingRestartRule",
        "CanaryCheck");
  }

  @Test
  void restartCheckThatHoldsAReplacementIsNamed() {
    var ensemble = Ensembles.of(3).canary(Integer.MAX_VALUE).build();
    var states =
        outdated()
            .revisionOfPod(1, PlannerFixture.revisions(ensemble).voters())
            .change(3, member -> member.requests = new PodFacts.UserRequests(true, false));

    assertThat(planner.planWithActualRevisions(ensemble, states).stage().decidedBy())
        .startsWith("ReplaceMemberRule", "ReplacementGate", "CanaryCheck");
  }

  @Test
  void removalOfWaitingPodsIsNamed() {
    var states = JoinQueues.waiting(ObservedStates.healthy(4).replicas(5).revision("old"), 5);
    assertDecision(
        planner.planWithActualRevisions(Ensembles.of(5).build(), states),
        Outcome.RULES_EVALUATED,
        "RollingRestartRule",
        "JoinQueueSteps.yieldToRollingRestart");
  }

  @Test
  void exemptionIsNamed() {
    assertDecision(
        planner.plan(Ensembles.of(3).requireApproval().build(), ObservedStates.healthy(2)),
        Outcome.RULES_EVALUATED,
        "AddMemberRule",
        "DecisionOrder.exemptTwoVoters");
  }

  @Test
  void guardIsNamed() {
    assertDecision(
        planner.plan(
            Ensembles.of(3).stopped().build(), ObservedStates.healthy(3).pvcTerminating(1)),
        Outcome.RULES_EVALUATED,
        "StopEnsembleRule",
        "TerminatingPvcGuard");
  }

  @Test
  void pauseIsNoFailedPrecondition() {
    assertDecision(
        planner.plan(Ensembles.of(3).paused().build(), outdated()),
        Outcome.PAUSED,
        "PlanBuilder.buildPaused");
  }

  @Test
  void rejectedAdoptionIsAFailedPrecondition() {
    assertDecision(
        planner.plan(Ensembles.of(3).adopted().build(), ObservedStates.healthy(3)),
        Outcome.PRECONDITION_FAILED,
        "AdoptionPlanner");
  }
}
