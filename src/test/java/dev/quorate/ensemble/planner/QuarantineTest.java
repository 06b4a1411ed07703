package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.DataComparisonResult;
import dev.quorate.ensemble.state.DataComparisonResult.Evidence;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what the planner does, and no longer does, while a member's data differs. */
class QuarantineTest {
  private static final PodFacts.UserRequests REPLACE = new PodFacts.UserRequests(true, false);

  private final PlannerFixture steps = new PlannerFixture();
  private ObservedStates states = ObservedStates.healthy(3).leader(2);
  private Ensemble ensemble = Ensembles.three();

  private List<String> next(Verdict verdict, int... divergent) {
    var state = states.build();
    var cleared = new HashSet<>(state.members().keySet());
    Map<MemberId, Evidence> evidence = new HashMap<>();
    for (int id : divergent) {
      var member = state.member(new MemberId(id));
      cleared.remove(member.id());
      evidence.put(member.id(), new Evidence(member.volumeUid(), member.pod().orElseThrow().uid()));
    }
    var comparison = new DataComparisonResult(cleared, evidence, verdict);
    return steps.nextStepsAfterRecording(
        ensemble, states, new RecentObservations(Map.of(), Optional.empty(), comparison, Map.of()));
  }

  private void quarantine(int id) {
    assertThat(next(Verdict.MEMBER_DIVERGED, id)).containsExactly("evict zk-" + (id - 1));
    states.podNotReady(id);
  }

  @Test
  void voterRestartsOnceWithoutApprovalAndIsNotReplaced() {
    ensemble = Ensembles.of(3).requireApproval().build();
    quarantine(3);
    assertThat(next(Verdict.MEMBER_DIVERGED, 3)).containsExactly("wait for DataDiverged zk-2");
  }

  @Test
  void voterKeepsRunningWhileTheQuorumNeedsIt() {
    states.unreachable(1);
    assertThat(next(Verdict.MEMBER_DIVERGED, 3))
        .allMatch(step -> step.startsWith("wait"))
        .contains("wait for QuarantiningMember zk-2");
  }

  @Test
  void quarantinedLeaderRestartsAgain() {
    quarantine(3);
    states.leader(3).podNotReady(3);
    assertThat(next(Verdict.LEADER_DIVERGED, 3)).containsExactly("evict zk-2");
  }

  @Test
  void divergentLeaderSeedsNoReplacement() {
    states.unreachable(1).change(1, member -> member.requests = REPLACE);
    assertThat(next(Verdict.CONSISTENT).getFirst()).startsWith("leave [1]");
    assertThat(next(Verdict.LEADER_DIVERGED, 2))
        .isNotEmpty()
        .allMatch(step -> step.startsWith("wait"));
  }

  @Test
  void twoDivergentVotersDoNotSucceedEachOtherEndlessly() {
    ensemble = Ensembles.of(5).build();
    states = ObservedStates.healthy(5).leader(5);
    assertThat(next(Verdict.LEADER_DIVERGED, 4, 5).getFirst()).startsWith("leave [5]");
    states.committed(1, 2, 3, 4).leader(4);
    assertThat(next(Verdict.LEADER_DIVERGED, 4, 5)).containsExactly("evict zk-3");
  }

  @Test
  void scaleDownDoesNotLeaveOnlyTheDivergentVoter() {
    quarantine(1);
    ensemble = Ensembles.of(1).build();
    assertThat(next(Verdict.MEMBER_DIVERGED, 1)).containsExactly("wait for DataDiverged zk-0");
  }

  @Test
  void onlyTheDivergentVoterMayBeReplaced() {
    quarantine(3);
    states.change(1, member -> member.requests = REPLACE);
    assertThat(next(Verdict.MEMBER_DIVERGED, 3)).containsExactly("wait for DataDiverged zk-2");
    states.change(3, member -> member.requests = REPLACE);
    assertThat(next(Verdict.MEMBER_DIVERGED, 3).getFirst()).startsWith("leave [3]");
  }

  @Test
  void quarantineOutlastsTheOperatorButNotTheVolume() {
    quarantine(3);
    assertThat(steps.nextSteps(ensemble, states)).containsExactly("wait for DataDiverged zk-2");
    assertThat(steps.nextSteps(ensemble, states.volumeReplaced(3))).isEmpty();
  }

  @Test
  void falseAlarmEndsWithOneRestart() {
    quarantine(3);
    assertThat(next(Verdict.CONSISTENT)).containsExactly("evict zk-2");
    states.change(3, member -> member.podUidSuffix = "-new");
    assertThat(next(Verdict.CONSISTENT)).isEmpty();
  }

  @Test
  void disputeChangesNoMemberUntilTheUserReplacesOne() {
    ensemble = Ensembles.of(5).build();
    assertThat(next(Verdict.DISPUTED, 2)).containsExactly("wait for DataInDoubt");
    states.change(1, member -> member.requests = REPLACE);
    assertThat(next(Verdict.DISPUTED, 2).getFirst()).startsWith("leave [1]");
  }
}
