package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests when pods that an older operator has created restart to get the sync guard. */
class SyncGuardRolloutTest {
  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedStates unguarded(ObservedStates states, int... ids) {
    IntStream.of(ids).forEach(id -> states.change(id, member -> member.hasSyncGuard = false));
    return states;
  }

  private List<String> next(Ensembles ensemble, int voters, int... unguardedIds) {
    return steps.nextSteps(
        ensemble.build(), unguarded(ObservedStates.healthy(voters), unguardedIds));
  }

  @Test
  void threeVotersDoNotRestart() {
    assertThat(next(Ensembles.of(3), 3, 1, 2, 3)).isEmpty();
  }

  @Test
  void fiveVotersRestartOnceWithTheLeaderLast() {
    assertThat(next(Ensembles.of(5), 5, 4, 5)).containsExactly("evict zk-4");
    assertThat(next(Ensembles.of(5), 5, 4)).containsExactly("evict zk-3");
    assertThat(next(Ensembles.of(5), 5)).isEmpty();
  }

  @Test
  void threeVotersRestartBeforeTheyGrow() {
    assertThat(next(Ensembles.of(5), 3, 2)).containsExactly("evict zk-1");
    assertThat(next(Ensembles.of(3).observers(1), 3, 2)).containsExactly("evict zk-1");
    assertThat(next(Ensembles.of(5), 3)).containsExactly("make 5 pods");
  }

  @Test
  void theOnlyVoterGrowsWithoutAnOutage() {
    assertThat(next(Ensembles.of(5), 1, 1)).containsExactly("make 5 pods");
    assertThat(next(Ensembles.of(1).observers(3), 1, 1)).doesNotContain("evict zk-0");
  }

  @Test
  void scalingDownComesFirst() {
    assertThat(next(Ensembles.of(3), 5, 1, 2, 3, 4, 5)).isEqualTo(next(Ensembles.of(3), 5));
  }

  @Test
  void observersDoNotRestart() {
    var states = unguarded(ObserversTest.threeVotersAndTwoObservers(), 101, 102);

    assertThat(steps.nextSteps(Ensembles.of(3).observers(2).build(), states)).isEmpty();
  }

  @Test
  void onlyANegativeSnapshotSizeFactorAvoidsTheRestart() {
    assertThat(next(Ensembles.of(5).config("snapshotSizeFactor", "-1"), 5, 1)).isEmpty();
    assertThat(next(Ensembles.of(5).config("snapshotSizeFactor", "0"), 5, 1))
        .containsExactly("evict zk-0");
  }

  @Test
  void approvalListsTheRestartsBeforeTheNewVoters() {
    var ensemble = Ensembles.of(5).requireApproval();
    var plan = steps.plan(ensemble.build(), unguarded(ObservedStates.healthy(3), 1, 2, 3));

    assertThat(next(ensemble, 3, 1, 2, 3)).containsExactly("wait for WaitingForApproval");
    assertThat(plan.pendingSteps().ifKnown().orElseThrow().orElseThrow().steps())
        .extracting(step -> step.subject())
        .containsExactly("zk-0", "zk-2", "zk-1", "zk-3", "zk-4");
  }
}
