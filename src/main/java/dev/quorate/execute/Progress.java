package dev.quorate.execute;

import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import dev.quorate.plan.Outcomes;
import dev.quorate.plan.Outcomes.Failure;
import dev.quorate.plan.Prerequisites;
import dev.quorate.plan.WriteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The results of a plan's actions so far, and which of the remaining actions they allow. */
final class Progress {
  private final Optional<Prerequisites> prerequisites;
  private final List<Action> done = new ArrayList<>();

  /** Failures of the main step, and those that ended the plan. */
  private final List<Failure> failed = new ArrayList<>();

  private final List<Failure> rejected = new ArrayList<>();
  private Optional<Failure> holdingBack = Optional.empty();
  private boolean ended;

  Progress(Optional<Prerequisites> prerequisites) {
    this.prerequisites = prerequisites;
  }

  /**
   * Whether an action may be performed; if not, the write that holds it back is noted. The
   * expansion of a filling volume waits for nothing.
   */
  boolean admits(Action next) {
    if (ended || rejected.isEmpty()) {
      return !ended || next instanceof Action.GrowUnasked;
    }
    var writes = rejected.stream().map(Failure::action).toList();
    var missing = prerequisites.orElseThrow().missing(writes, next);
    missing.map(write -> rejected.get(writes.indexOf(write))).ifPresent(cause -> hold(cause, next));
    return missing.isEmpty();
  }

  private void hold(Failure cause, Action next) {
    if (next.isDisruptive()) {
      String message = "%s; this holds back: %s".formatted(cause.message(), ActionText.of(next));
      holdingBack = Optional.of(new Failure(cause.action(), cause.reason(), message));
    } else if (holdingBack.isEmpty()) {
      holdingBack = Optional.of(cause);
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
    if (action instanceof Action.Apply apply && apply.isOptional()) {
      return;
    }
    if (action.isDisruptive()) {
      failed.add(failure);
    } else if (failure.reason() == Reason.API_REFUSED && prerequisites.isPresent()) {
      rejected.add(failure);
    } else {
      failed.add(failure);
      ended = true;
    }
  }

  Outcomes outcomes() {
    List<Failure> all = new ArrayList<>(failed);
    holdingBack.ifPresent(all::add);
    var main = all.stream().findFirst();
    rejected.stream()
        .filter(write -> holdingBack.filter(held -> held.action().equals(write.action())).isEmpty())
        .forEach(all::add);
    return new Outcomes(done, main, all.subList(main.isPresent() ? 1 : 0, all.size()));
  }
}
