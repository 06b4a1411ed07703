package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when the operator restarts a follower because voters have come to share a node. */
class SpreadVotersTest {
  private final PlannerFixture steps = new PlannerFixture();
  private ObservedStates states = ObservedStates.healthy(3).leader(2);
  private Ensemble ensemble = Ensembles.three();
  private Duration uptime = Duration.ofHours(1);

  /** Each letter is the node of one voter. */
  private List<String> next(String nodes) {
    for (int i = 0; i < nodes.length(); i++) {
      String node = nodes.substring(i, i + 1);
      states.change(
          i + 1,
          member -> {
            member.node = node;
            member.setHealthySince(ObservedStates.NOW);
          });
    }
    return steps.nextStepsAfterRecording(
        ensemble, states.at(ObservedStates.NOW.plus(uptime)), RecentObservations.NONE);
  }

  private List<String> afterDrain(Ensembles spec) {
    ensemble = spec.build();
    assertThat(next("abc")).isEmpty();
    return next("aba");
  }

  private void restart(int id) {
    states.change(id, member -> member.podUidSuffix += "-new");
  }

  @Test
  void movedFollowerRestartsAfterEveryUpgrade() {
    assertThat(afterDrain(Ensembles.of(3))).containsExactly("evict zk-2");
    restart(3);
    assertThat(afterDrain(Ensembles.of(3))).containsExactly("evict zk-2");
  }

  @Test
  void leaderStays() {
    next("abc");
    assertThat(next("aac")).containsExactly("evict zk-0");
  }

  @Test
  void operatorGivesUpUntilAnotherVoterMoves() {
    afterDrain(Ensembles.of(3));
    restart(3);
    assertThat(next("aba")).isEmpty();
    assertThat(next("abb")).isEmpty();
    assertThat(next("cbb")).containsExactly("evict zk-2");
  }

  @Test
  void helpfulRestartIsFollowedByAnother() {
    next("abc");
    assertThat(next("bbb")).containsExactly("evict zk-0");
    restart(1);
    assertThat(next("abb")).containsExactly("evict zk-2");
  }

  @Test
  void fiveVotersOnThreeNodesReturnToTheirBestPlacement() {
    ensemble = Ensembles.of(5).build();
    states = ObservedStates.healthy(5).leader(2);
    assertThat(next("aabbc")).isEmpty();
    assertThat(next("aabac")).containsExactly("evict zk-3");
  }

  @Test
  void ensembleThatWasNeverSpreadIsLeftAlone() {
    next("aab");
    assertThat(next("aaa")).isEmpty();
  }

  @Test
  void newVolumeDoesNotShowThatVolumesCanMove() {
    next("abc");
    states.volumeReplaced(3);
    assertThat(next("aba")).isEmpty();
  }

  @Test
  void drainedNodeGetsTimeToReturn() {
    uptime = Duration.ofMinutes(4);
    assertThat(afterDrain(Ensembles.of(3))).isEmpty();
  }

  @Test
  void specCanPreventOrDelayTheRestart() {
    assertThat(afterDrain(Ensembles.of(3).withoutSpreading())).isEmpty();
    assertThat(afterDrain(Ensembles.of(3).rolloutPaused())).isEmpty();

    var saturdays = new MaintenanceWindow("0 2 * * 6", Duration.ofHours(1), ZoneOffset.UTC);
    assertThat(afterDrain(Ensembles.of(3).windows(saturdays)))
        .containsExactly("wait for WaitingForWindow");
  }

  @Test
  void restartNeedsItsApproval() {
    assertThat(afterDrain(Ensembles.of(3).requireApproval()))
        .containsExactly("wait for WaitingForApproval");
    var pending = steps.plan(ensemble, states).pendingSteps().ifKnown().orElseThrow().orElseThrow();
    assertThat(pending.steps()).hasSize(1);
    ensemble = Ensembles.of(3).requireApproval(pending.hash()).build();
    assertThat(next("aba")).containsExactly("evict zk-2");
  }

  @Test
  void nothingRestartsWhileAVoterIsDown() {
    afterDrain(Ensembles.of(3));
    assertThat(steps.nextSteps(ensemble, states.unreachable(1)))
        .containsExactly("wait for MemberUnreachable zk-0");
  }

  @Test
  void ephemeralVoterIsNotRestarted() {
    states.pvcTemplates();
    assertThat(afterDrain(Ensembles.of(3).ephemeral())).isEmpty();
  }
}
