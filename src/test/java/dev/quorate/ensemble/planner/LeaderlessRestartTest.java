package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the recovery after all members were restarted with a setting with which a server can follow
 * but not lead, and the spec was then reverted.
 */
class LeaderlessRestartTest {
  private static final String BAD = "gfr7t5bwxk";
  private static final String DESIRED = PlannerFixture.revisions(Ensembles.three()).voters();

  private final PlannerFixture steps = new PlannerFixture();

  private List<String> next(ObservedStates states) {
    return steps.nextStepsWithActualRevisions(Ensembles.three(), states);
  }

  private static ObservedStates electing(int seconds) {
    var states = ObservedStates.healthy(3).revision(BAD).electing();
    IntStream.rangeClosed(1, 3).forEach(id -> electing(states, id, seconds));
    return states;
  }

  /** All members have served: the first two were followers until the last one was restarted. */
  private static void electing(ObservedStates states, int id, int seconds) {
    states.change(
        id,
        m -> {
          m.served = true;
          m.unreadySince = Optional.of(ObservedStates.NOW.minusSeconds(seconds));
        });
  }

  private static void assertWaits(List<String> next) {
    assertThat(next).isNotEmpty().allMatch(step -> step.startsWith("wait for "));
  }

  @Test
  void revertedSettingRestartsAMember() {
    assertThat(next(electing(61))).containsExactly("delete zk-2");
  }

  @Test
  void membersRestartOneAtATimeUntilThereIsALeader() {
    var second = electing(61).revisionOfPod(3, DESIRED);
    assertThat(next(second)).containsExactly("delete zk-1");
    electing(second, 3, 59);
    assertWaits(next(second));
    assertWaits(next(electing(61).revision(DESIRED)));
  }

  /**
   * The real cause may be the network and the edit a mistake. That must cost one member, not all.
   */
  @Test
  void restartsStopIfTheUpdatedMemberDoesNotStart() {
    assertWaits(next(electing(61).revisionOfPod(3, DESIRED).crashLooping(3, 2, 7)));
    assertWaits(next(electing(61).revisionOfPod(3, DESIRED).imageUnavailable(3, "no such image")));
    assertWaits(next(electing(61).revisionOfPod(3, DESIRED).justStarted(3)));
    assertWaits(next(electing(61).podMissing(3)));
    assertWaits(next(electing(61).terminating(3)));
  }

  @Test
  void recentElectionIsNotInterrupted() {
    assertWaits(next(electing(59)));
    assertWaits(next(electing(61).change(1, m -> m.unreadySince = Optional.empty())));
  }

  @Test
  void noMemberRestartsWhileOneMayServeUnnoticed() {
    assertWaits(next(electing(61).readyButUnreachable(1)));
  }

  /** No template gives a minority a quorum. */
  @Test
  void runningMinorityIsNotRestarted() {
    assertWaits(next(electing(61).unreachable(1).unreachable(2)));
    assertThat(next(electing(61).unreachable(1))).containsExactly("delete zk-2");
  }

  @Test
  void membersWithoutPvcsAreNotRestarted() {
    var states = electing(61);
    IntStream.rangeClosed(1, 3).forEach(id -> states.change(id, m -> m.hasPvc = false));
    assertWaits(next(states));
  }

  @Test
  void memberWithATerminatingPvcKeepsItsPod() {
    assertThat(next(electing(61).pvcTerminating(3)))
        .containsExactly("delete zk-1", "wait for VolumeTerminating zk-2");
  }
}
