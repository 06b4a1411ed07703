package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.MemberId;
import dev.quorate.model.Role;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a rolling restart may restart the next member now. It runs its checks in order,
 * and reports the blocker of the first one that fails. {@code DecisionOrder} lists the checks.
 */
public record RestartGate(List<Check> checks) {
  public RestartGate {
    checks = List.copyOf(checks);
  }

  /** One condition for a restart. */
  @FunctionalInterface
  public interface Check {
    /** Returns why the member {@code next} must not be restarted now, or empty if it may be. */
    Optional<Blocker> blocker(PlanInput input, MemberId next);
  }

  /** An observer that is not synced serves no clients, so only the voters are checked for it. */
  public List<Blocker> blockers(PlanInput input, MemberId next) {
    if (next.role() == Role.OBSERVER && !input.health().get(next).isSynced()) {
      return MemberAvailability.unsyncedVoter(input).or(() -> terminating(input, next)).stream()
          .toList();
    }
    return checks.stream().flatMap(check -> check.blocker(input, next).stream()).limit(1).toList();
  }

  /** A pod that is already terminating is not evicted again. */
  private static Optional<Blocker> terminating(PlanInput input, MemberId next) {
    var health = input.health().get(next);
    return input
        .pod(next)
        .filter(PodFacts::terminating)
        .map(pod -> Blocker.of(health.reason(), pod.name(), health.message()));
  }
}
