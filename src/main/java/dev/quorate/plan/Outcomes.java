package dev.quorate.plan;

import dev.quorate.model.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What became of a plan: the actions that changed something, in order, and the failure that ended
 * the pass, if one did. An action that found nothing to do is in neither.
 *
 * @param failure the failure of the plan's main step, or the one that held other actions back
 * @param others further failures, after which the plan continued
 */
public record Outcomes(List<Action> done, Optional<Failure> failure, List<Failure> others) {
  public Outcomes {
    done = List.copyOf(done);
    others = List.copyOf(others);
  }

  /** Outcomes with at most one failure. */
  public Outcomes(List<Action> done, Optional<Failure> failure) {
    this(done, failure, List.of());
  }

  /** All failures, the most important first. */
  public Stream<Failure> failures() {
    return Stream.concat(failure.stream(), others.stream());
  }

  /**
   * An action that did not succeed, or whose outcome nobody saw.
   *
   * @param reason what to call it, for example ApiRefused or SituationChanged
   * @param message the action, and the answer of the API server
   */
  public record Failure(Action action, Reason reason, String message) {}

  /** Whether there was nothing to do. */
  public boolean isNothing() {
    return done.isEmpty() && failure.isEmpty() && others.isEmpty();
  }

  /** Nothing was done and nothing failed. */
  public static Outcomes none() {
    return new Outcomes(List.of(), Optional.empty());
  }
}
