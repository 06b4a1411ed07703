package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.status.LeaderHistory.Election;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The values that the operator's metrics take from a status update.
 *
 * @param elections the elections that the previous status did not contain
 * @param severityByRule the severity by rule name: 2 is critical, 1 is a warning, 0 is
 *     informational
 * @param quorumReason the reason of the condition QuorumAvailable; empty if the condition is true
 * @param isRecovering whether a restore or a recovery is running and has not stalled
 */
public record StatusMetrics(
    List<Election> elections,
    SortedMap<String, Integer> severityByRule,
    Optional<String> quorumReason,
    boolean isRecovering) {
  public StatusMetrics {
    elections = List.copyOf(elections);
    severityByRule = Collections.unmodifiableSortedMap(new TreeMap<>(severityByRule));
  }

  /**
   * Compares two consecutive statuses.
   *
   * @param before null if there was no previous status
   */
  public static StatusMetrics between(
      ZookeeperClusterStatus before, ZookeeperClusterStatus current) {
    var status = StatusView.of(current);
    return new StatusMetrics(
        LeaderHistory.newElections(before, current),
        highestSeverities(status),
        status
            .condition(ConditionType.QUORUM_AVAILABLE)
            .filter(quorum -> !Conditions.isTrue(quorum))
            .map(Condition::reason),
        status.hasReason(ConditionType.READY, Reason.RECOVERING));
  }

  /** Takes the highest severity per rule, because several members can have the same problem. */
  private static SortedMap<String, Integer> highestSeverities(StatusView current) {
    SortedMap<String, Integer> severities = new TreeMap<>();
    current
        .problems()
        .forEach(p -> severities.merge(p.rule(), ProblemStatuses.severity(p), Math::max));
    return severities;
  }
}
