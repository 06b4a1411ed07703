package dev.quorate.ensemble.planner.recovery;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.model.RequestExpiry;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.NewHistoryRequest;
import java.util.Optional;

/**
 * Determines how far a requested recovery or in-place restore has progressed. Both start a new
 * history (one lineage of the ensemble's data). The history has started once the membership
 * ConfigMap contains its ID: that ConfigMap is written while no member runs, and it survives an
 * operator restart.
 */
public final class NewHistoryProgress {
  private NewHistoryProgress() {}

  /** Returns the requested history if it has not started yet. */
  public static Optional<NewHistoryRequest> findRequested(Ensemble ensemble, ObservedState state) {
    return ensemble
        .requests()
        .newHistory()
        .filter(_ -> state.membership().ifKnown().isPresent())
        .filter(request -> !hasStarted(request, state));
  }

  /**
   * Returns the requested history if its preconditions hold, so that members are stopped for it.
   */
  public static Optional<NewHistoryRequest> findReadyToStart(
      Ensemble ensemble, ObservedState state) {
    return findRequested(ensemble, state)
        .filter(request ->
            request
                .backup()
                .map(backup ->
                    state.replicas(Role.VOTER) == 0
                        || RestoreTrialRule.hasPassed(ensemble, backup, state))
                .orElseGet(() -> !state.quorum().isAvailable()));
  }

  /** Whether the members must stay stopped. A recovery of ephemeral data stops no pod. */
  public static boolean keepsMembersStopped(Ensemble ensemble, ObservedState state) {
    return findReadyToStart(ensemble, state)
        .filter(request -> request.backup().isPresent() || !ensemble.hasEphemeralStorage())
        .isPresent();
  }

  static boolean hasStarted(NewHistoryRequest request, ObservedState state) {
    return state.history().filter(request.marker()::equals).isPresent();
  }

  /**
   * Whether the next pod restores a backup to its volume. This holds from the time when all pods
   * have stopped until the restored member serves.
   */
  public static boolean isRestoring(Ensemble ensemble, ObservedState state) {
    return ensemble
        .requests()
        .newHistory()
        .filter(request -> request.backup().isPresent())
        .filter(request ->
            hasStarted(request, state) ? !state.quorum().isAvailable() : isStopped(state))
        .isPresent();
  }

  /**
   * Whether a new ensemble has one voter only because it restores {@code spec.restoreFrom}. That
   * restore has no request, so the membership ConfigMap carries this fact past the first quorum.
   * Like a request, it expires, because it holds back restarts that the second voter may need.
   */
  public static boolean awaitsSecondVoterOfNewEnsemble(
      Ensemble ensemble, ObservedState state, FormationState formationState) {
    if (ensemble.voters() == 1) {
      return false;
    }
    if (!formationState.isFormed()) {
      return ensemble.requests().restore().isPresent();
    }
    return state.knownMembership().filter(RecordedMembership::awaitsSecondVoter).isPresent()
        && state.quorum().config().ifKnown().stream()
            .allMatch(config -> config.voters().size() == 1)
        && state
            .pods()
            .flatMap(pod -> pod.readiness().readySince().stream())
            .noneMatch(since -> state.now().isAfter(RequestExpiry.after(since)));
  }

  private static boolean isStopped(ObservedState state) {
    return state.replicas(Role.VOTER) == 0
        && state.replicas(Role.OBSERVER) == 0
        && state.pods().findAny().isEmpty();
  }
}
