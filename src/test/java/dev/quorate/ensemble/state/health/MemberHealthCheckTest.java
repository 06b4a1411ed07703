package dev.quorate.ensemble.state.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.ObservedStates;
import org.junit.jupiter.api.Test;

class MemberHealthCheckTest {
  private static final int DISK_WIPED = 47;

  private static MemberHealth health(ObservedStates states) {
    var state = states.build();
    return MemberHealthCheck.of(state.member(new MemberId(1)), state);
  }

  private static Reason reason(ObservedStates states) {
    return health(states).reason();
  }

  @Test
  void diskWipedBeforeTheFirstQuorumAdvisesDeletingThePod() {
    var state = ObservedStates.starting(3).electing().exited(1, DISK_WIPED).build();
    var health = MemberHealthCheck.of(state.member(new MemberId(1)), state);
    assertThat(health.reason()).isEqualTo(Reason.DISK_WIPED);
    assertThat(health.message()).contains("before the first quorum formed", "delete the pod");
  }

  @Test
  void newestPvcRecordDeterminesTheVoters() {
    var state = ObservedStates.healthy(3).committed(1, 2).pvcWithFormedRecord(2).electing().build();

    assertThat(FormationState.of(state).recordedVoters())
        .map(MemberId::value)
        .containsExactly(1, 2);
  }

  @Test
  void wipedDiskIsNotReportedOnceTheMemberHasServed() {
    var wiped = ObservedStates.healthy(3).electing(1).exited(1, DISK_WIPED);
    assertThat(reason(wiped.change(1, m -> m.served = true))).isEqualTo(Reason.MEMBER_ELECTING);
  }

  /** The cause must be visible in every phase, however briefly the member starts and syncs. */
  @Test
  void wipedDiskIsReportedUntilTheMemberIsSynced() {
    var wiped = ObservedStates.healthy(3).exited(1, DISK_WIPED);
    assertThat(reason(wiped.justStarted(1))).isEqualTo(Reason.DISK_WIPED);
    assertThat(reason(wiped.syncing(1))).isEqualTo(Reason.DISK_WIPED);
    assertThat(reason(wiped.synced(1))).isEqualTo(Reason.MEMBER_SYNCED);
  }

  @Test
  void diskCountsAsWipedOnlyIfItsPvcHasAFormedRecord() {
    var wiped = ObservedStates.healthy(3).electing(1).exited(1, DISK_WIPED);
    assertThat(reason(wiped)).isEqualTo(Reason.DISK_WIPED);
    var firstStart = ObservedStates.healthy(3).electing(1).exited(1, DISK_WIPED).emptyPvc(1);
    assertThat(reason(firstStart)).isEqualTo(Reason.MEMBER_SYNCING);
  }

  /** A syncing server reports that it is not serving, just like a server that is electing. */
  @Test
  void newMemberIsReportedAsSyncingIfThereIsALeader() {
    var joiner = health(ObservedStates.healthy(3).electing(1).emptyPvc(1));
    assertThat(joiner.reason()).isEqualTo(Reason.MEMBER_SYNCING);
    assertThat(joiner.message()).contains("is copying the leader's data");
  }

  @Test
  void missingLeaderIsReportedOnlyWithoutAQuorum() {
    assertThat(health(ObservedStates.healthy(3).electing(1)).message())
        .contains("connecting to the leader or copying the leader's data");
    assertThat(health(ObservedStates.healthy(3).electing()).message())
        .contains("has not found a leader");
  }

  @Test
  void memberWithATerminatingPodIsNotSynced() {
    assertThat(reason(ObservedStates.healthy(3))).isEqualTo(Reason.MEMBER_SYNCED);
    assertThat(reason(ObservedStates.healthy(3).terminating(1))).isEqualTo(Reason.POD_TERMINATING);
  }
}
