package dev.quorate.simulation;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PendingSteps;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A simulated user for manual approval. This base class approves nothing and requires no approval.
 */
class SimUser {
  /** No approval is required. */
  static final SimUser NO_APPROVAL = new SimUser();

  boolean requiresApproval() {
    return false;
  }

  Ensemble ensemble(Ensembles ensemble) {
    return ensemble.build();
  }

  ObservedState state(ObservedState state) {
    return state;
  }

  void observe(Plan plan) {}

  /** Approves a plan once, and records the operations that start. */
  static final class Approver extends SimUser {
    private Optional<String> approved = Optional.empty();
    private Optional<PendingSteps> publishedSteps = Optional.empty();
    private final List<Action> disruptiveActions = new ArrayList<>();

    @Override
    boolean requiresApproval() {
      return true;
    }

    @Override
    Ensemble ensemble(Ensembles ensemble) {
      return ensemble.requireApproval(approved.stream().toArray(String[]::new)).build();
    }

    /** Adds the outline that was last published in the status. */
    @Override
    ObservedState state(ObservedState state) {
      return new ObservedState(
          state.now(),
          state.objects(),
          state.formedInStatus(),
          publishedSteps.map(s -> s.outline().lines()).orElse(List.of()),
          state.membership(),
          state.statefulSets(),
          state.superuser(),
          state.tls(),
          state.members(),
          state.quorum(),
          state.numbering(),
          state.source(),
          state.podNames(),
          state.auth(),
          RecordedFacts.NONE);
    }

    @Override
    void observe(Plan plan) {
      if (plan.pendingSteps()
          instanceof Probed.Known<Optional<PendingSteps>>(Optional<PendingSteps> pendingSteps)) {
        publishedSteps = pendingSteps;
      }
      plan.actions().stream().filter(Action::isDisruptive).forEach(disruptiveActions::add);
    }

    PendingSteps publishedSteps() {
      return publishedSteps.orElseThrow();
    }

    void approve() {
      approved = Optional.of(publishedSteps().hash());
    }

    /** Describes the operations that have started, like steps, leaving out their later actions. */
    List<String> startedSteps() {
      return disruptiveActions.stream()
          .flatMap(action -> startedSteps(action).stream())
          .distinct()
          .toList();
    }

    private static Optional<String> startedSteps(Action action) {
      return switch (action) {
        case Action.EvictPod a -> Optional.of("Restart " + a.pod());
        case Action.AddPod a -> Optional.of("Add " + SimOperator.NAMES.pod(a.member()));
        case Action.Reconfigure a when !a.change().leaving().isEmpty() ->
            Optional.of("Remove " + SimOperator.NAMES.pod(a.member()));
        default -> Optional.empty();
      };
    }
  }
}
