package dev.quorate.ensemble.status;

import dev.quorate.api.LeaderStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerMode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes {@code status.leaderHistory}: the latest leader changes, newest first. Every new epoch
 * counts as an election, even if the same member wins.
 *
 * <p>Two kinds of incomplete entry exist while no leader is confirmed. An entry without a successor
 * records the loss of the leader, and is completed after the election. An entry without an epoch
 * records a member that only claims to lead. That entry stays if another member leads next, because
 * the member had won an election and then lost its followers.
 */
public final class LeaderHistory {
  private LeaderHistory() {}

  private record Term(String leader, long epoch) {}

  static List<LeaderStatus> of(ConditionInput input, StatusView before, Instant now) {
    var history = before.leaderHistory();
    return findTerm(input)
        .map(term ->
            addPlannedStepDown(
                input, addConfirmedLeader(input, history, term, now), term.leader(), now))
        .orElseGet(() -> addQuorumLoss(input, addUnconfirmedLeader(input, history, now), now));
  }

  /**
   * Returns the epochs that started because the operator made the leader step down, according to
   * the status. If it has just done so, the next epoch is included, because members report it
   * before a reconciliation records it.
   */
  public static Set<Long> plannedEpochs(ZookeeperClusterStatus status) {
    var history = StatusView.of(status).leaderHistory();
    return Stream.concat(
            history.stream()
                .filter(entry -> entry.epoch() != null && isPlanned(entry))
                .map(LeaderStatus::epoch),
            nextPlannedEpoch(history).stream())
        .collect(Collectors.toSet());
  }

  /** Returns when the operator made the leader step down, if that is the newest entry. */
  public static Optional<Instant> lastPlannedStepDown(ZookeeperClusterStatus status) {
    return StatusView.of(status).leaderHistory().stream()
        .findFirst()
        .filter(LeaderHistory::isPlanned)
        .flatMap(entry -> Timestamps.parse(entry.time()));
  }

  /** Returns the time of the newest entry if it is an election that the operator did not cause. */
  public static Optional<Instant> lastUnplannedElection(ZookeeperClusterStatus status) {
    return StatusView.of(status).leaderHistory().stream()
        .findFirst()
        .filter(entry -> isElection(entry) && !isPlanned(entry))
        .flatMap(entry -> Timestamps.parse(entry.time()));
  }

  private static Optional<Long> nextPlannedEpoch(List<LeaderStatus> history) {
    boolean isStepDownPending =
        !history.isEmpty() && history.getFirst().epoch() == null && isPlanned(history.getFirst());
    return isStepDownPending ? lastEpoch(history).map(last -> last + 1) : Optional.empty();
  }

  private static Optional<Long> lastEpoch(List<LeaderStatus> history) {
    return history.stream().map(LeaderStatus::epoch).filter(Objects::nonNull).findFirst();
  }

  /** Returns the elections that are in the second status but not in the first. */
  public static List<Election> newElections(
      ZookeeperClusterStatus before, ZookeeperClusterStatus after) {
    var known = StatusView.of(before).leaderHistory();
    return StatusView.of(after).leaderHistory().stream()
        .filter(entry -> isElection(entry) && !known.contains(entry))
        .map(entry -> new Election(LeaderChangeCause.isPlanned(entry.cause())))
        .toList();
  }

  /**
   * One leader election.
   *
   * @param planned whether the operator caused it
   */
  public record Election(boolean planned) {}

  /** Returns the newest entry if it is an election that the previous status did not have. */
  static Optional<LeaderStatus> findNewElection(StatusView before, StatusView after) {
    return after.leaderHistory().stream()
        .findFirst()
        .filter(entry -> isElection(entry) && !before.leaderHistory().contains(entry));
  }

  /** Excludes the first observed leader, a loss without a successor, and an unconfirmed leader. */
  private static boolean isElection(LeaderStatus entry) {
    return entry.from() != null && entry.to() != null && entry.epoch() != null;
  }

  /**
   * Returns the confirmed leader and its epoch. The epoch in a leader's last zxid is its own only
   * once it is in the broadcast phase.
   */
  private static Optional<Term> findTerm(ConditionInput input) {
    if (!input.quorum().isAvailable()) {
      return Optional.empty();
    }
    return input.quorum().knownLeader().flatMap(id -> findTerm(input, id));
  }

  private static Optional<Term> findTerm(ConditionInput input, MemberId id) {
    return input
        .state()
        .member(id)
        .serving()
        .filter(Serving::isInBroadcast)
        .map(serving -> new Term(input.memberName(id), serving.epoch()));
  }

  /**
   * Adds a member that claims to lead in a later epoch than the last recorded one. A deposed leader
   * that still claims to lead has an earlier epoch.
   */
  private static List<LeaderStatus> addUnconfirmedLeader(
      ConditionInput input, List<LeaderStatus> history, Instant now) {
    var withSuccessor = history.stream().filter(entry -> entry.to() != null).toList();
    var epoch = lastEpoch(withSuccessor);
    return input.state().members().values().stream()
        .filter(m -> m.serving().filter(s -> s.mode() == ServerMode.LEADER).isPresent())
        .flatMap(m -> findTerm(input, m.id()).stream())
        .filter(claim -> epoch.filter(last -> last < claim.epoch()).isPresent())
        .filter(claim -> !claim.leader().equals(withSuccessor.getFirst().to()))
        .findFirst()
        .map(claim -> {
          var from = withSuccessor.getFirst().to();
          var cause = findCause(input, history);
          return BoundedHistory.prepend(
              new LeaderStatus(Timestamps.format(now), from, claim.leader(), null, cause),
              withSuccessor);
        })
        .orElse(history);
  }

  private static List<LeaderStatus> addConfirmedLeader(
      ConditionInput input, List<LeaderStatus> history, Term term, Instant now) {
    var withSuccessor = history.stream().filter(entry -> entry.to() != null).toList();
    if (withSuccessor.isEmpty()) {
      return List.of(electionEntry(now, null, term, LeaderChangeCause.FIRST_SEEN));
    }
    var last = withSuccessor.getFirst();
    if (last.epoch() == null && term.leader().equals(last.to())) {
      return BoundedHistory.prepend(
          electionEntry(now, last.from(), term, last.cause()),
          withSuccessor.subList(1, withSuccessor.size()));
    }
    if (Objects.equals(last.epoch(), term.epoch())) {
      var newest = history.getFirst();
      boolean isStepDownPending =
          newest.to() == null
              && isPlanned(newest)
              && !LeaderChangeCause.isCancelled(last.to(), newest.cause(), input);
      return isStepDownPending ? history : withSuccessor;
    }
    return BoundedHistory.prepend(
        electionEntry(now, last.to(), term, findCause(input, history)), withSuccessor);
  }

  private static boolean isPlanned(LeaderStatus entry) {
    return LeaderChangeCause.isPlanned(entry.cause());
  }

  private static String findCause(ConditionInput input, List<LeaderStatus> history) {
    var last = history.stream().filter(entry -> entry.to() != null).findFirst().orElseThrow();
    var pending =
        Optional.of(history.getFirst())
            .filter(entry -> entry.to() == null)
            .filter(entry -> !LeaderChangeCause.isCancelled(last.to(), entry.cause(), input));
    return pending
        .filter(LeaderHistory::isPlanned)
        .map(LeaderStatus::cause)
        .or(() ->
            LeaderChangeCause.fromObservedState(last.to(), Timestamps.parse(last.time()), input))
        .or(() -> pending.map(LeaderStatus::cause))
        .orElse(LeaderChangeCause.UNKNOWN);
  }

  private static List<LeaderStatus> addPlannedStepDown(
      ConditionInput input, List<LeaderStatus> history, String leader, Instant now) {
    return LeaderChangeCause.fromActions(leader, input)
        .filter(_ -> history.getFirst().to() != null)
        .map(cause -> BoundedHistory.prepend(pendingEntry(now, leader, cause), history))
        .orElse(history);
  }

  private static List<LeaderStatus> addQuorumLoss(
      ConditionInput input, List<LeaderStatus> history, Instant now) {
    boolean isLost =
        !history.isEmpty()
            && history.getFirst().to() != null
            && QuorumCondition.evaluate(input).reason() == Reason.QUORUM_LOST;
    return isLost
        ? BoundedHistory.prepend(
            pendingEntry(now, history.getFirst().to(), LeaderChangeCause.QUORUM_LOST), history)
        : history;
  }

  private static LeaderStatus electionEntry(Instant now, String from, Term term, String cause) {
    return new LeaderStatus(Timestamps.format(now), from, term.leader(), term.epoch(), cause);
  }

  private static LeaderStatus pendingEntry(Instant now, String from, String cause) {
    return new LeaderStatus(Timestamps.format(now), from, null, null, cause);
  }
}
