package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ActionPrerequisites;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.ExecutionResult.Failure;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.Reason;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the results of a plan's actions while {@link PlanExecutor} performs them, and decides
 * which of the remaining actions may still run.
 */
final class ExecutionProgress {
  private final Optional<ActionPrerequisites> actionPrerequisites;
  private final List<Action> done = new ArrayList<>();

  /** Failures of the disruptive action, and failures that aborted the plan. */
  private final List<Failure> failed = new ArrayList<>();

  private final List<Failure> rejected = new ArrayList<>();
  private Optional<Failure> blockingFailure = Optional.empty();
  private boolean aborted;

  ExecutionProgress(Optional<ActionPrerequisites> actionPrerequisites) {
    this.actionPrerequisites = actionPrerequisites;
  }

  /**
   * Returns whether the action may be performed. If a rejected write blocks it, that write is
   * recorded. An automatic expansion of a nearly full volume also runs after the plan was aborted.
   */
  boolean allows(Action next) {
    if (aborted || rejected.isEmpty()) {
      return !aborted || next instanceof Action.AutoExpandPvc;
    }
    var writes = rejected.stream().map(Failure::action).toList();
    var missing = actionPrerequisites.orElseThrow().findRejectedPrerequisite(writes, next);
    missing
        .map(write -> rejected.get(writes.indexOf(write)))
        .ifPresent(cause -> recordBlockingFailure(cause, next));
    return missing.isEmpty();
  }

  private void recordBlockingFailure(Failure cause, Action next) {
    if (next.isDisruptive()) {
      String message =
          "%s; this blocks the next step: %s"
              .formatted(cause.message(), ActionDescription.of(next));
      blockingFailure = Optional.of(new Failure(cause.action(), cause.reason(), message));
    } else if (blockingFailure.isEmpty()) {
      blockingFailure = Optional.of(cause);
    }
  }

  void record(Action action, WriteResult result) {
    switch (result) {
      case WriteResult.Unchanged _ -> {}
      case WriteResult.Changed _ -> done.add(action);
      case WriteResult.Failed(Reason reason, String message) ->
          record(new Failure(action, reason, message));
    }
  }

  private void record(Failure failure) {
    var action = failure.action();
    boolean canContinue = failure.reason() == Reason.API_REFUSED && actionPrerequisites.isPresent();
    if (action instanceof Action.Apply apply && apply.isOptional()) {
      // Nothing else shows that a request has not reached cert-manager.
      if (canContinue && apply.desired() instanceof GenericKubernetesResource) {
        rejected.add(failure);
      }
      return;
    }
    if (action instanceof Action.UpdateMetadata update && update.isOptional()) {
      return;
    }
    if (action.isDisruptive()) {
      failed.add(failure);
    } else if (canContinue) {
      rejected.add(failure);
    } else {
      failed.add(failure);
      aborted = true;
    }
  }

  ExecutionResult executionResult() {
    List<Failure> all = new ArrayList<>(failed);
    blockingFailure.ifPresent(all::add);
    var primary = all.stream().findFirst();
    rejected.stream()
        .filter(write ->
            blockingFailure.filter(blocking -> blocking.action().equals(write.action())).isEmpty())
        .forEach(all::add);
    return new ExecutionResult(done, primary, all.subList(primary.isPresent() ? 1 : 0, all.size()));
  }
}
