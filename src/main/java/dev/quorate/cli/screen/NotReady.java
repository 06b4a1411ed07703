package dev.quorate.cli.screen;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.LastChange;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import java.util.Optional;

/**
 * Explains why a ZookeeperCluster is not ready, and so why {@code kubectl wait
 * --for=condition=Ready} keeps waiting.
 *
 * @param reason the reason of the Ready condition
 * @param since the time of the last transition; null while the latest change has not been
 *     reconciled
 * @param stalled whether the ZookeeperCluster stays in this state until a user acts
 * @param lastChange the change that the user could revert; null if none is relevant
 */
public record NotReady(
    String reason, String message, String since, boolean stalled, LastChange lastChange) {

  /** Returns empty if the cluster is ready or has no status. */
  static Optional<NotReady> of(ClusterFacts facts, LastChange change) {
    return facts.condition(ConditionType.READY).flatMap(ready -> of(facts, ready, change));
  }

  private static Optional<NotReady> of(ClusterFacts facts, Condition ready, LastChange change) {
    if (!Conditions.isTrue(ready)) {
      return Optional.of(
          new NotReady(
              ready.reason(),
              ready.message(),
              ready.lastTransitionTime(),
              facts.isStalled(),
              change));
    }
    var generation = facts.resource().getMetadata().getGeneration();
    return facts
        .status()
        .map(ZookeeperClusterStatus::observedGeneration)
        .filter(observed -> generation != null && observed < generation)
        .map(_ -> "the operator has not reconciled the latest spec change yet")
        .or(() -> findUnreportedFailure(facts))
        .map(message -> new NotReady("Reconciling", message, null, false, null));
  }

  /** The status stays as it was while the operator is down, or cannot write it. */
  private static Optional<String> findUnreportedFailure(ClusterFacts facts) {
    return facts.members().stream()
        .filter(member -> "Synced".equals(member.state()))
        .map(member -> member.name())
        .filter(name -> VoterState.lacksReadyPod(facts, name))
        .map(
            "the status is out of date: %s has no ready pod. If this lasts, check the operator's log"
                ::formatted)
        .findFirst();
  }
}
