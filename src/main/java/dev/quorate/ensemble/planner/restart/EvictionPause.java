package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.PodFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether the PDB should temporarily block evictions by others, such as node drains.
 * Kubernetes allows the next eviction as soon as the previous pod is ready, and the next pod may be
 * the new leader. The PDB therefore blocks evictions from the time when a voter restarts until
 * clients have recovered. Such a pause ends automatically, and there is none without clients.
 *
 * <p>The PDB also protects the only voter for as long as the spec asks for more.
 */
public final class EvictionPause {
  /**
   * A pod that takes longer may be on a broken node, from which a drain must be able to evict it.
   */
  private static final Duration MAX_POD_START_TIME = Duration.ofMinutes(2);

  private static final Duration PAUSE_AFTER_ELECTION = Duration.ofMinutes(3);

  private EvictionPause() {}

  /**
   * Returns the reason for the pause; empty if evictions need not wait.
   *
   * @param result the operator's own next step. Its restarts are evictions too, and are checked by
   *     {@link RestartGate} instead
   */
  public static Optional<String> findReason(
      PlanInput input, RuleResult result, RecentObservations recentObservations) {
    if (input.topology().maxUnavailable() == 0
        || !input.quorum().isAvailable()
        || evictsMember(result)) {
      return Optional.empty();
    }
    if (input.committedConfig().voters().size() == 1) {
      return input.ensemble().voters() > 1
          ? Optional.of("the PDB blocks evictions until more voters have joined")
          : Optional.empty();
    }
    if (ClientReconnectCheck.countSessions(input).orElse(0) == 0 || waitsToRestart(input, result)) {
      return Optional.empty();
    }
    return checkVoterRestarting(input)
        .or(() -> checkRecentElection(input, recentObservations))
        .or(() ->
            ClientReconnectCheck.findBlocker(input).map(_ -> "until clients have reconnected"))
        .map(until -> "the PDB blocks evictions " + until);
  }

  private static boolean waitsToRestart(PlanInput input, RuleResult result) {
    return result instanceof RuleResult.Wait
        && input.state().members().values().stream()
            .anyMatch(member -> MemberAvailability.restartReason(input, member).isPresent());
  }

  private static boolean evictsMember(RuleResult result) {
    return switch (result) {
      case RuleResult.Act act -> act.action() instanceof Action.EvictPod;
      case RuleResult.Disrupt disruption -> disruption.action() instanceof Action.EvictPod;
      case RuleResult.Wait _, RuleResult.NotApplicable _, RuleResult.Report _, RuleResult.Held _ ->
          false;
    };
  }

  private static Optional<String> checkVoterRestarting(PlanInput input) {
    var now = input.state().now();
    return input.committedConfig().voters().stream()
        .filter(id -> !input.quorum().external().contains(id))
        .filter(id -> input.pod(id).map(pod -> isRestarting(pod, now)).orElse(true))
        .findFirst()
        .map(id -> "until %s is ready again".formatted(input.podName(id)));
  }

  private static boolean isRestarting(PodFacts pod, Instant now) {
    return pod.terminating()
        || (!pod.ready() && pod.createdAt().plus(MAX_POD_START_TIME).isAfter(now));
  }

  private static Optional<String> checkRecentElection(
      PlanInput input, RecentObservations recentObservations) {
    return recentObservations
        .lastElection()
        .map(time -> time.plus(PAUSE_AFTER_ELECTION))
        .filter(input.state().now()::isBefore)
        .map(end -> "until %s, because of a recent leader election".formatted(end));
  }
}
