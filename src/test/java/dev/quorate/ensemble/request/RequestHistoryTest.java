package dev.quorate.ensemble.request;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.request.Request.Kind;
import dev.quorate.ensemble.request.Request.State;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import dev.quorate.testing.RecordedMemberships;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows single requests through reconciliations, with an operator restart after each. */
class RequestHistoryTest {
  private RequestHistory history = new RequestHistory("uid", List.of());
  private String uid = "uid";
  private boolean wantsSeveralVoters;
  private Duration elapsed = Duration.ZERO;

  private static Request request(Kind kind) {
    return new Request(kind, kind == Kind.RESTORE ? "nightly" : "zk-1", State.WAITING, NOW);
  }

  private static ObservedStates noQuorum() {
    return ObservedStates.healthy(3).electing();
  }

  private static ObservedStates withHistory(ObservedStates states, String marker) {
    var membership = RecordedMemberships.of(List.of(), true, Optional.of(marker), false);
    return states.membership(Probed.known(Optional.of(membership)));
  }

  private void reconcile(ObservedStates states, Reason stage, Request... annotated) {
    var state = states.at(NOW.plus(elapsed)).build();
    var updated =
        history
            .forResource(uid, state)
            .update(List.of(annotated), state)
            .afterPlanning(Plans.of(stage), state, wantsSeveralVoters);
    history = TaskJson.read(TaskJson.write(updated), RequestHistory.class);
  }

  private State stateOf(Request request) {
    return history.find(request).orElseThrow().state();
  }

  @ParameterizedTest
  @EnumSource
  void requestExpiresAfterAnHourInAPausedEnsemble(Kind kind) {
    var request = request(kind);
    elapsed = Duration.ofMinutes(59);
    reconcile(noQuorum(), Reason.PAUSED, request);
    assertThat(stateOf(request)).isEqualTo(State.WAITING);

    elapsed = Duration.ofMinutes(61);
    reconcile(noQuorum(), Reason.PAUSED, request);

    assertThat(stateOf(request)).isEqualTo(State.EXPIRED);
    assertThat(RequestHistory.isInEffect(history.find(request).orElseThrow(), noQuorum().build()))
        .isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void recreatedResourceContinuesNoPendingRequest(Kind kind) {
    var request = request(kind);
    reconcile(noQuorum(), Reason.QUORUM_LOST, request);

    uid = "new-uid";
    reconcile(noQuorum(), Reason.QUORUM_LOST, request);

    assertThat(stateOf(request)).isEqualTo(State.INHERITED);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"WAITING_FOR_WINDOW", "WAITING_FOR_APPROVAL", "WAITING_FOR_TURN", "ADDING_MEMBER"})
  void replacementDoesNotExpireDuringAnExpectedWait(Reason wait) {
    var request = request(Kind.REPLACEMENT);
    reconcile(ObservedStates.healthy(3), wait, request);

    elapsed = Duration.ofDays(6);
    reconcile(ObservedStates.healthy(3), Reason.PAUSED, request);
    assertThat(stateOf(request)).isEqualTo(State.WAITING);

    elapsed = elapsed.plusHours(2);
    reconcile(ObservedStates.healthy(3), Reason.PAUSED, request);
    assertThat(stateOf(request)).isEqualTo(State.EXPIRED);
  }

  @Test
  void replacementOfAMemberThatHasLeftIsFinished() {
    var request = request(Kind.REPLACEMENT);
    elapsed = Duration.ofDays(1);

    reconcile(ObservedStates.healthy(3).committed(1, 3), Reason.PAUSED, request);

    assertThat(stateOf(request)).isEqualTo(State.STARTED);
  }

  @Test
  void refusedRecoveryDoesNotStartDuringALaterElection() {
    var request = request(Kind.RECOVERY);
    reconcile(ObservedStates.healthy(3), Reason.RECOVERY_REFUSED, request);

    reconcile(noQuorum(), Reason.NO_LEADER, request);

    assertThat(RequestHistory.isInEffect(history.find(request).orElseThrow(), noQuorum().build()))
        .isFalse();
  }

  @Test
  void recoveryWaitsForAPodOnALostNodeWithoutALimit() {
    var request = request(Kind.RECOVERY);
    reconcile(noQuorum().replicas(0), Reason.RECOVERING, request);

    elapsed = Duration.ofDays(1);
    reconcile(noQuorum().replicas(0), Reason.RECOVERING, request);

    assertThat(stateOf(request)).isEqualTo(State.HELD);
  }

  @Test
  void finishedRestoreStaysFinishedAfterLaterRequestsAndOutages() {
    var restore = request(Kind.RESTORE);
    reconcile(withHistory(noQuorum(), "restore nightly"), Reason.QUORUM_LOST, restore);
    assertThat(stateOf(restore)).isEqualTo(State.STARTED);
    reconcile(
        withHistory(ObservedStates.healthy(1), "restore nightly"), Reason.ADDING_MEMBER, restore);
    assertThat(stateOf(restore)).isEqualTo(State.SERVING);
    reconcile(
        withHistory(ObservedStates.healthy(3), "restore nightly"), Reason.ENSEMBLE_READY, restore);
    reconcile(withHistory(noQuorum(), "zk-1"), Reason.QUORUM_LOST, request(Kind.RECOVERY));

    reconcile(withHistory(noQuorum(), "zk-1"), Reason.QUORUM_LOST, restore);

    assertThat(stateOf(restore)).isEqualTo(State.FINISHED);
  }

  @Test
  void historyKeepsTheNewestRequestsAndThoseThatAreStillAnnotated() {
    var recovery = request(Kind.RECOVERY);
    for (int i = 0; i < 150; i++) {
      reconcile(
          noQuorum(),
          Reason.PAUSED,
          recovery,
          new Request(Kind.RESTORE, "nightly " + i, State.WAITING, NOW));
    }

    assertThat(history.requests()).hasSize(100).startsWith(recovery);
    assertThat(history.requests().getLast().value()).isEqualTo("nightly 149");
  }

  @Test
  void restoreEndsWithOneVoterOnlyIfTheSpecAsksForOne() {
    var request = request(Kind.RESTORE);
    var alone = withHistory(ObservedStates.healthy(1), "restore nightly");
    wantsSeveralVoters = true;
    reconcile(alone, Reason.WAITING_FOR_TURN, request);
    assertThat(stateOf(request)).isEqualTo(State.SERVING);

    wantsSeveralVoters = false;
    reconcile(alone, Reason.WAITING_FOR_TURN, request);
    assertThat(stateOf(request)).isEqualTo(State.FINISHED);
  }

  @Test
  void quorumLossWhileTheOthersJoinIsNotAStepOfTheRequest() {
    var messages = new RequestMessages(new ResourceNames("ns", "zk", ""));
    var serving = request(Kind.RECOVERY).withState(State.SERVING, NOW);

    assertThat(messages.findStep(serving, Reason.ADDING_MEMBER)).isPresent();
    assertThat(messages.findStep(serving, Reason.QUORUM_LOST)).isEmpty();
  }
}
