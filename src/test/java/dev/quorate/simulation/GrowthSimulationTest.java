package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.simulation.SimState.Option;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Interrupts a scale-up, whose pods are created together, in each of its states. */
@Tag("slow")
class GrowthSimulationTest {
  private final SimOperator operator = new SimOperator(Set.of());
  private final FaultFreeRun run = new FaultFreeRun(operator, new Transitions(operator, false));

  private List<SimState> growth(int voters, int desired) {
    return run.path(SimState.serving(voters, desired).withDesiredVoters(desired));
  }

  private static MemberBitSet pods(SimState state) {
    return state.membersWhere(member -> member.pod().isPresent());
  }

  private static MemberBitSet runningWithoutVote(SimState state) {
    return state
        .membersWhere(member -> member.mode() != Member.Mode.DOWN)
        .minus(state.committed().voters());
  }

  private void assertJoinsOneAtATime(SimState start) {
    assertThat(run.run(start)).isEmpty();
    assertThat(run.path(start)).map(state -> runningWithoutVote(state).count()).isSubsetOf(0, 1);
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "3, 5", "3, 7"})
  void podsAreCreatedTogetherAndServersStartOneAtATime(int voters, int desired) {
    var states = growth(voters, desired);

    assertThat(states).map(state -> pods(state).count()).containsOnly(voters, desired);
    assertJoinsOneAtATime(states.getFirst());
  }

  @Test
  void retainedVolumeIsUntouchedUntilItsMembersTurn() {
    var shrunk = run.finalState(SimState.serving(5, 5).withDesiredVoters(3));
    var start = shrunk.withDesiredVoters(5);

    assertThat(run.path(start))
        .filteredOn(state -> state.committed().voters().count() == 3)
        .map(state -> state.member(4).disk())
        .containsOnly(shrunk.member(4).disk());
    assertJoinsOneAtATime(start);
  }

  @Test
  void operatorMayCrashAtEveryWrite() {
    for (var state : growth(3, 5)) {
      for (int write = 0; write < operator.reconcile(state).writes(); write++) {
        for (var kind : List.of(ReconcileFault.Kind.ANSWER_LOST, ReconcileFault.Kind.REJECTED)) {
          var fault = ReconcileFault.of(write, kind);
          assertJoinsOneAtATime(operator.reconcile(state, state, state, fault, true).simState());
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void revertRemovesThePodsThatHaveNotJoined(int reverted) {
    for (var state : growth(3, 7)) {
      var start = state.withDesiredVoters(reverted);

      assertThat(run.run(start)).isEmpty();
      var end = run.finalState(start);
      assertThat(pods(end)).isEqualTo(MemberBitSet.first(reverted));
      assertThat(end.membership().orElseThrow().joinQueue()).isEqualTo(JoinQueue.EMPTY);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void podThatNeverStartsHoldsUpOnlyTheMembersAfterIt(int ordinal) {
    var end = run.withBrokenVoter(ordinal).finalState(SimState.serving(3, 5).withDesiredVoters(5));

    assertThat(end.committed().voters()).isEqualTo(MemberBitSet.first(ordinal));
    assertThat(runningWithoutVote(end)).isEqualTo(MemberBitSet.NONE);
  }

  /** The PDB would count a waiting pod as unavailable, and block drains until the next window. */
  @Test
  void closedWindowEndsTheGrowthAfterTheCurrentMemberAndLeavesNoWaitingPod() {
    for (var state : growth(3, 7)) {
      var held = run.finalState(state.with(Option.WINDOW_CLOSED, true));

      assertThat(held.committed().voters().minus(state.committed().voters()).count()).isLessThan(2);
      assertThat(pods(held)).isEqualTo(held.committed().voters());
      assertJoinsOneAtATime(held.with(Option.WINDOW_CLOSED, false));
    }
  }

  /** An earlier release, which does not know the queue, drops it like the loss of the ConfigMap. */
  @Test
  void growthFinishesAfterALostQueueAnEditANewPasswordOrAStop() {
    for (var state : growth(3, 5)) {
      assertThat(run.run(state.withMembership(Optional.empty()))).isEmpty();
      assertJoinsOneAtATime(state.withOtherTemplate());
      assertJoinsOneAtATime(state.withOtherPassword());
      assertJoinsOneAtATime(
          run.finalState(state.with(Option.STOPPED, true)).with(Option.STOPPED, false));
    }
  }
}
