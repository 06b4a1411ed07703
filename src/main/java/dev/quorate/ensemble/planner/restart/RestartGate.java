package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Named;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a rolling restart may restart the next member now. It runs its checks in order,
 * and reports the blocker of the first one that fails. {@code DecisionOrder} lists the checks.
 *
 * @param unsyncedObserverChecks the checks that apply instead to an observer that is not synced
 */
public record RestartGate(List<Named<Check>> checks, List<Named<Check>> unsyncedObserverChecks) {
  public RestartGate {
    checks = List.copyOf(checks);
    unsyncedObserverChecks = List.copyOf(unsyncedObserverChecks);
  }

  /** One condition for a restart. */
  @FunctionalInterface
  public interface Check {
    /** Returns why the member {@code next} must not be restarted now, or empty if it may be. */
    Optional<Blocker> blocker(PlanInput input, MemberId next);
  }

  /** Returns the blocker of the first check that fails, with the name of that check. */
  public Optional<Named<Blocker>> findBlocker(PlanInput input, MemberId next) {
    boolean isUnsyncedObserver =
        next.role() == Role.OBSERVER && !input.health().get(next).isSynced();
    var applicable = isUnsyncedObserver ? unsyncedObserverChecks : checks;
    return applicable.stream()
        .flatMap(check ->
            check
                .value()
                .blocker(input, next)
                .map(blocker -> new Named<>(check.name(), blocker))
                .stream())
        .findFirst();
  }

  /** A pod that is already terminating is not evicted again. */
  public static Optional<Blocker> terminating(PlanInput input, MemberId next) {
    var health = input.health().get(next);
    return input
        .pod(next)
        .filter(PodFacts::terminating)
        .map(pod -> Blocker.of(health.reason(), pod.name(), health.message()));
  }
}
