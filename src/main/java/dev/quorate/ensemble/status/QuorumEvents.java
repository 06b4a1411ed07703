package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.api.LeaderStatus;
import dev.quorate.model.ClusterEvent;
import dev.quorate.model.ConditionType;
import dev.quorate.model.ConditionValue;
import dev.quorate.model.Reason;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates Kubernetes events when the quorum forms for the first time, is lost or is restored, and
 * when the leader changes.
 */
final class QuorumEvents {
  static final Set<Reason> LOSS_REASONS =
      Set.of(Reason.QUORUM_LOST, Reason.NO_LEADER, Reason.QUORUM_UNKNOWN);

  private QuorumEvents() {}

  static Stream<ClusterEvent> of(StatusView before, StatusView after) {
    var previous = before.condition(ConditionType.QUORUM_AVAILABLE);
    var current = after.condition(ConditionType.QUORUM_AVAILABLE);
    if (previous.isEmpty() || current.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
            leaderEvent(before, after, current.get()),
            formedEvent(before, after),
            dataLostEvent(before, after),
            restoredEvent(before, after, current.get()),
            before.formed().flatMap(_ -> lostEvent(previous.get(), current.get())))
        .flatMap(Optional::stream);
  }

  private static Optional<ClusterEvent> dataLostEvent(StatusView before, StatusView after) {
    return before
        .formed()
        .filter(_ -> after.formed().isEmpty())
        .map(_ ->
            ClusterEvent.of(
                Reason.EPHEMERAL_DATA_LOST,
                "All members have lost their ephemeral data, so the ensemble forms again with an empty database. "
                    + Reason.EPHEMERAL_DATA_LOST.remedy()));
  }

  private static Optional<ClusterEvent> formedEvent(StatusView before, StatusView after) {
    return before.formed().isPresent()
        ? Optional.empty()
        : after
            .formed()
            .map(f ->
                ClusterEvent.of(
                    Reason.ENSEMBLE_FORMED,
                    "The first quorum has formed, with configuration version "
                        + f.configVersion()));
  }

  /**
   * Reports nothing after an Unknown quorum, because it is not known whether there was an election
   * while the members could not be queried.
   */
  private static Optional<ClusterEvent> leaderEvent(
      StatusView before, StatusView after, Condition current) {
    var type = ConditionType.QUORUM_AVAILABLE;
    if (after.leader().isEmpty() || !after.isTrue(type)) {
      return Optional.empty();
    }
    String leader = after.leader().get();
    var election = LeaderHistory.findNewElection(before, after);
    if (before.hasStatus(type, ConditionValue.ConditionStatus.FALSE)) {
      return Optional.of(
          ClusterEvent.of(Reason.LEADER_ELECTED, leader, electionMessage(election, current)));
    }
    if (before.isTrue(type) && election.isPresent()) {
      return Optional.of(
          ClusterEvent.of(Reason.LEADER_CHANGED, leader, electionMessage(election, current)));
    }
    return before
        .leader()
        .filter(previousLeader -> before.isTrue(type) && !previousLeader.equals(leader))
        .map(previousLeader ->
            ClusterEvent.of(
                Reason.LEADER_CHANGED,
                leader,
                "The previous leader was %s; %s".formatted(previousLeader, current.message())));
  }

  private static String electionMessage(Optional<LeaderStatus> election, Condition current) {
    return election
        .map(e ->
            "The previous leader was %s (%s); %s".formatted(e.from(), e.cause(), current.message()))
        .orElse(current.message());
  }

  private static Optional<ClusterEvent> restoredEvent(
      StatusView before, StatusView after, Condition current) {
    var type = ConditionType.QUORUM_AVAILABLE;
    return before.formed().isPresent() && !before.isTrue(type) && after.isTrue(type)
        ? Optional.of(ClusterEvent.of(Reason.QUORUM_RESTORED, current.message()))
        : Optional.empty();
  }

  private static Optional<ClusterEvent> lostEvent(Condition previous, Condition current) {
    return LOSS_REASONS.stream()
        .filter(r ->
            r.text().equals(current.reason())
                && !Objects.equals(previous.reason(), current.reason()))
        .map(r -> ClusterEvent.of(r, current.message()))
        .findFirst();
  }
}
