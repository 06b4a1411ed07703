package dev.quorate.ensemble.status;

import static dev.quorate.model.kubernetes.ConditionType.QUORUM_AVAILABLE;

import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;

/**
 * Creates Kubernetes events when the quorum forms for the first time, is lost or is restored, and
 * when the leader changes.
 */
record QuorumEvents(StatusView before, StatusView after, EventCollector events) {

  void collect() {
    var current = after.condition(QUORUM_AVAILABLE);
    if (before.condition(QUORUM_AVAILABLE).isEmpty() || current.isEmpty()) {
      return;
    }
    String message = current.get().message();
    if (after.isTrue(QUORUM_AVAILABLE)) {
      after.leader().ifPresent(leader -> reportLeader(leader, message));
    }
    if (before.formed().isPresent()) {
      reportLossOrReturn(message);
    } else if (after.formed().isPresent()) {
      events.add(
          Reason.ENSEMBLE_FORMED,
          "The first quorum has formed, with configuration version "
              + after.formed().get().configVersion());
    }
  }

  /**
   * Reports nothing after an Unknown quorum, because it is not known whether there was an election
   * while the members could not be queried.
   */
  private void reportLeader(String leader, String message) {
    var electionMessage =
        LeaderHistory.findNewElection(before, after)
            .map(
                e -> "The previous leader was %s (%s); %s".formatted(e.from(), e.cause(), message));
    String previous = before.leader().orElse(leader);
    if (before.hasStatus(QUORUM_AVAILABLE, ConditionValue.ConditionStatus.FALSE)) {
      events.add(Reason.LEADER_ELECTED, leader, electionMessage.orElse(message));
    } else if (before.isTrue(QUORUM_AVAILABLE)
        && (electionMessage.isPresent() || !previous.equals(leader))) {
      events.add(
          Reason.LEADER_CHANGED,
          leader,
          electionMessage.orElse("The previous leader was %s; %s".formatted(previous, message)));
    }
  }

  private void reportLossOrReturn(String message) {
    if (after.formed().isEmpty()) {
      events.add(
          Reason.EPHEMERAL_DATA_LOST,
          "All members have lost their ephemeral data, so the ensemble forms again with an empty database. "
              + Reason.EPHEMERAL_DATA_LOST.remedy());
    }
    if (!before.isTrue(QUORUM_AVAILABLE) && after.isTrue(QUORUM_AVAILABLE)) {
      events.add(Reason.QUORUM_RESTORED, message);
    }
    for (Reason loss : QuorumCondition.LOSS_REASONS) {
      if (after.hasReason(QUORUM_AVAILABLE, loss) && !before.hasReason(QUORUM_AVAILABLE, loss)) {
        events.add(loss, message);
      }
    }
  }
}
