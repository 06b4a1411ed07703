package dev.quorate.ensemble.planner;

import static dev.quorate.model.quorum.AccessRulesStage.NONE;
import static dev.quorate.model.quorum.AccessRulesStage.REQUIRED;
import static dev.quorate.model.quorum.AccessRulesStage.WANTED;
import static dev.quorate.testing.AccessRulesStates.notEnforcing;
import static dev.quorate.testing.AccessRulesStates.recorded;
import static dev.quorate.testing.AccessRulesStates.withOldPods;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.RestoreTrials;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when members restart to enforce access rules, and when that becomes a requirement. */
class AccessRulesRolloutTest {
  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedStates wanted(int voters, int... oldPods) {
    return withOldPods(recorded(WANTED, ObservedStates.healthy(voters)), oldPods);
  }

  private List<String> next(Ensembles ensemble, ObservedStates states) {
    return steps.nextSteps(ensemble.build(), states);
  }

  private AccessRulesStage nextStage(Ensembles ensemble, ObservedStates states) {
    return stageOf(steps.plan(ensemble.build(), states));
  }

  private static AccessRulesStage stageOf(Plan plan) {
    for (var action : plan.actions()) {
      if (action instanceof Action.Apply(ConfigMap map)
          && map.getData().containsKey(RecordKeys.SERVERS)) {
        return AccessRulesStage.parse(map.getData().get(RecordKeys.ACCESS_RULES));
      }
    }
    throw new AssertionError("the plan has no membership ConfigMap: " + plan.stage());
  }

  @Test
  void ensembleWithoutUsersNeitherRestartsNorRecordsAnything() {
    assertThat(next(Ensembles.of(3), withOldPods(ObservedStates.healthy(3), 1, 2, 3))).isEmpty();
    assertThat(nextStage(Ensembles.of(3), ObservedStates.healthy(3))).isEqualTo(NONE);
  }

  @Test
  void firstUserOfCurrentPodsChangesOnlyTheRecord() {
    var revision = PlannerFixture.revisions(Ensembles.three()).voters();
    var state = ObservedStates.healthy(3).revision(revision).build();
    var plan =
        steps.plan(Ensembles.three(), state, RecentObservations.NONE.withNeedForAccessRules(true));

    assertThat(stageOf(plan)).isEqualTo(WANTED);
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(nextStage(Ensembles.of(3), wanted(3))).isEqualTo(REQUIRED);
    assertThat(next(Ensembles.of(3), recorded(REQUIRED, ObservedStates.healthy(3)))).isEmpty();
  }

  @Test
  void observersRestartFirstAndTheLeaderLast() {
    var states = recorded(WANTED, ObserversTest.threeVotersAndTwoObservers());

    assertThat(next(Ensembles.of(3).observers(2), withOldPods(states, 1, 2, 3, 102)))
        .containsExactly("evict zk-observer-1");
    assertThat(next(Ensembles.of(3), wanted(3, 2, 3))).containsExactly("evict zk-2");
    assertThat(next(Ensembles.of(3), wanted(3, 2))).containsExactly("evict zk-1");
  }

  @Test
  void theOnlyVoterNeverRestarts() {
    assertThat(next(Ensembles.of(1), wanted(1, 1))).isEmpty();
    assertThat(next(Ensembles.of(3), wanted(1, 1))).containsExactly("make 3 pods");
    assertThat(nextStage(Ensembles.of(1), wanted(1, 1))).isEqualTo(WANTED);
  }

  @Test
  void memberThatCannotEnforceDoesNotRestartAgain() {
    assertThat(next(Ensembles.of(3), notEnforcing(wanted(3), 1))).isEmpty();
    assertThat(nextStage(Ensembles.of(3), notEnforcing(wanted(3), 1))).isEqualTo(WANTED);
  }

  /** The revision is the same, so it does not show that a new pod would be outdated too. */
  @Test
  void restartWaitsForTheTemplateWithTheAccessRules() {
    var ensemble = Ensembles.three();
    var desired =
        Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath());
    var pod = desired.voters().getSpec().getTemplate();
    var template = new ObservedPodTemplate(pod, desired.configuration().getData());
    var states = wanted(3, 1, 2, 3).template(Role.VOTER, template);
    assertThat(steps.nextSteps(ensemble, states)).containsExactly("evict zk-0");

    pod.getMetadata().getAnnotations().remove(Labels.ACCESS_RULES);
    assertThat(steps.nextSteps(ensemble, states)).isEmpty();
  }

  @Test
  void approvalCoversOneRestartOfEachMember() {
    var ensemble = Ensembles.of(3).requireApproval();
    var plan = steps.plan(ensemble.build(), wanted(3, 1, 2, 3));

    assertThat(next(ensemble, wanted(3, 1, 2, 3))).containsExactly("wait for WaitingForApproval");
    assertThat(plan.pendingSteps().ifKnown().orElseThrow().orElseThrow().steps())
        .extracting(step -> step.subject())
        .containsExactly("zk-0", "zk-2", "zk-1");
  }

  @Test
  void requirementNeedsAReportFromEveryMember() {
    var unknown = wanted(3).change(3, m -> m.enforcesAccessRules = Probed.unknown("no mntr"));
    var observerDown = recorded(WANTED, ObserversTest.threeVotersAndTwoObservers()).podMissing(102);

    assertThat(nextStage(Ensembles.of(3), unknown)).isEqualTo(WANTED);
    assertThat(nextStage(Ensembles.of(3), wanted(3).podMissing(1))).isEqualTo(WANTED);
    assertThat(nextStage(Ensembles.of(3), wanted(3).unreachable())).isEqualTo(WANTED);
    assertThat(nextStage(Ensembles.of(3).observers(2), observerDown)).isEqualTo(WANTED);
  }

  @Test
  void requirementOutlastsAnOutageAndTheMembershipConfigMap() {
    var down = recorded(REQUIRED, ObservedStates.healthy(3)).unreachable();
    assertThat(nextStage(Ensembles.of(3), down)).isEqualTo(REQUIRED);

    assertThat(steps.plan(Ensembles.three(), wanted(3)).actions())
        .filteredOn(action ->
            action instanceof Action.AnnotatePvc pvc
                && "required".equals(pvc.annotations().get(Labels.ACCESS_RULES)))
        .hasSize(3);
    var recreated =
        ObservedStates.healthy(3)
            .formedInStatus(false)
            .membership(Probed.known(Optional.empty()))
            .podMissing(1)
            .podMissing(2)
            .podMissing(3)
            .change(2, member -> member.pvcRequiresAccessRules = true);
    assertThat(nextStage(Ensembles.of(3), recreated)).isEqualTo(REQUIRED);
  }

  /** The cause may quote messages that would otherwise make the operator replace the data. */
  @Test
  void rolloutStopsAtAMemberThatCannotEnforce() {
    var log = "The access rules cannot be enforced: checkACL is final\nUnable to run quorum server";
    var ensemble = Ensembles.of(3).image("example.com/fork:1").build();
    var states =
        recorded(REQUIRED, ObservedStates.healthy(3))
            .revision(1, PlannerFixture.revisions(ensemble).voters())
            .change(1, member -> member.setCrashLooping(new Exit(1, "Error", log), 9));
    var plan = steps.planWithActualRevisions(ensemble, states);

    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.blockers())
        .asString()
        .contains("zk-0", "revert spec.image", "checkACL is final");
  }

  @Test
  void backupWithRecordsStopsNoMemberThatCannotEnforce() {
    var ensemble = RestoreTrials.DESIRED;
    var withRecords = RestoreTrials.passedWithAccessRecords(ensemble);
    var plan = steps.plan(ensemble, notEnforcing(ObservedStates.healthy(3), 1).object(withRecords));

    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.blockers()).asString().contains("no member was stopped", "correct spec.image");
    assertThat(
            List.of(
                ObservedStates.healthy(3).object(withRecords),
                withOldPods(ObservedStates.healthy(3), 1, 2, 3).object(withRecords),
                notEnforcing(ObservedStates.healthy(3), 1).object(RestoreTrials.passed(ensemble))))
        .allSatisfy(
            states -> assertThat(steps.nextSteps(ensemble, states)).containsExactly("stop zk"));
  }
}
