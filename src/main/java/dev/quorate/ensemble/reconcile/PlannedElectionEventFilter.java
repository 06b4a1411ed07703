package dev.quorate.ensemble.reconcile;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.status.LeaderHistory;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Suppresses the events about a leader election that the operator caused by restarting or removing
 * the leader. Such an election is expected and takes seconds. If it takes longer than a grace
 * period, the event is published late. The loss of a majority is always published immediately.
 */
final class PlannedElectionEventFilter {
  /** Ten times as long as an election takes on a busy machine. */
  static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

  private static final Set<Reason> ELECTION_REASONS =
      Set.of(Reason.NO_LEADER, Reason.QUORUM_UNKNOWN);

  /**
   * Whether an event was suppressed, by cluster. Without an entry, a previous operator process may
   * have suppressed one.
   */
  private final Map<ResourceID, Boolean> suppressed;

  PlannedElectionEventFilter(PerClusterState memory) {
    this.suppressed = memory.newMap();
  }

  /**
   * Returns the events to publish now.
   *
   * @param events the events of this reconciliation
   * @param status the status that it computed
   */
  List<ClusterEvent> filter(
      ResourceID id, List<ClusterEvent> events, ZookeeperClusterStatus status, Instant now) {
    var leaderRemovedAt = LeaderHistory.lastPlannedStepDown(status);
    if (leaderRemovedAt.isEmpty()) {
      suppressed.put(id, false);
      return events;
    }
    boolean inGracePeriod = now.isBefore(leaderRemovedAt.get().plus(GRACE_PERIOD));
    var electionEvent = electionEvent(status);
    if (inGracePeriod && electionEvent.isPresent()) {
      suppressed.put(id, true);
      return withoutReasons(events, ELECTION_REASONS);
    }
    boolean wasSuppressed = !Boolean.FALSE.equals(suppressed.put(id, false));
    if (electionEvent.isPresent()) {
      boolean isIncluded =
          events.stream().anyMatch(n -> n.reason() == electionEvent.get().reason());
      return wasSuppressed && !isIncluded
          ? Stream.concat(events.stream(), electionEvent.stream()).toList()
          : events;
    }
    // The loss of the quorum was not published, so its return is not published either.
    return wasSuppressed && inGracePeriod
        ? withoutReasons(events, Set.of(Reason.QUORUM_RESTORED))
        : events;
  }

  /** The event for an election in progress; empty if the status shows none. */
  private static Optional<ClusterEvent> electionEvent(ZookeeperClusterStatus status) {
    return Conditions.find(status.conditions(), ConditionType.QUORUM_AVAILABLE)
        .flatMap(PlannedElectionEventFilter::electionEvent);
  }

  private static Optional<ClusterEvent> electionEvent(Condition condition) {
    return ELECTION_REASONS.stream()
        .filter(reason -> reason.text().equals(condition.reason()))
        .map(reason -> ClusterEvent.of(reason, condition.message()))
        .findFirst();
  }

  private static List<ClusterEvent> withoutReasons(List<ClusterEvent> events, Set<Reason> reasons) {
    return events.stream().filter(n -> !reasons.contains(n.reason())).toList();
  }
}
