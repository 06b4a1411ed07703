package dev.quorate.ensemble.plan;

import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of evaluating one {@link PlanningRule}. There are six outcomes: the rule does not
 * apply ({@link NotApplicable}), acts immediately ({@link Act}), asks to start a disruption ({@link
 * Disrupt}), has a disruption that may not start yet ({@link Held}), waits ({@link Wait}), or
 * reports something that the user should do ({@link Report}).
 */
public sealed interface RuleResult {
  /** The rule has nothing to do and nothing to wait for, so the next rule is evaluated. */
  record NotApplicable() implements RuleResult {}

  /**
   * The action heals a member or continues an operation in progress. It runs immediately, and later
   * rules are not evaluated.
   */
  record Act(Stage stage, Action action) implements RuleResult {}

  /**
   * The action starts a disruption: it disturbs a serving member, or adds a member, to apply a
   * change. It runs only if the {@code DisruptionPolicy} allows it. Later rules are not evaluated.
   */
  record Disrupt(Stage stage, Action.Disruptive action) implements RuleResult {}

  /**
   * A disruption may not start yet.
   *
   * @param until when to reconcile again
   */
  record Held(Stage stage, List<Blocker> blockers, Instant until) implements RuleResult {
    /** Holds a disruption back at the gate with the given name. */
    public static Held of(Disrupt disruption, String gate, DisruptionBlocker disruptionBlocker) {
      var blocker = disruptionBlocker.blocker();
      var gateAndCheck = Stream.concat(Stream.of(gate), disruptionBlocker.check().stream());
      return new Held(
          new Stage(
              blocker.reason(),
              "%s; next: %s".formatted(blocker.fullMessage(), disruption.stage().message()),
              Stream.concat(disruption.stage().decidedBy().stream(), gateAndCheck).toList()),
          List.of(blocker),
          disruptionBlocker.until());
    }
  }

  /** The rule waits, and later rules are not evaluated. */
  record Wait(Stage stage, List<Blocker> blockers) implements RuleResult {}

  /**
   * The operator has nothing to do, but the user should act. There is no need to poll, because that
   * action triggers a watch event.
   */
  record Report(Stage stage, List<Blocker> blockers) implements RuleResult {}

  /** Returns the stage; empty if the rule does not apply. */
  default Optional<Stage> findStage() {
    return switch (this) {
      case NotApplicable _ -> Optional.empty();
      case Act act -> Optional.of(act.stage());
      case Disrupt disruption -> Optional.of(disruption.stage());
      case Held held -> Optional.of(held.stage());
      case Wait wait -> Optional.of(wait.stage());
      case Report report -> Optional.of(report.stage());
    };
  }

  /** Returns the action, if the result has one. */
  default Optional<Action> findAction() {
    return switch (this) {
      case Act act -> Optional.of(act.action());
      case Disrupt disruption -> Optional.of(disruption.action());
      case NotApplicable _, Held _, Wait _, Report _ -> Optional.empty();
    };
  }

  /** Whether the action removes a voter from the dynamic configuration. */
  default boolean removesVoter() {
    return findAction().orElse(null) instanceof Action.Reconfigure change && change.removesVoter();
  }

  /**
   * Turns the action into a disruption if the member is serving. An action on a member that is not
   * serving cannot disturb it, so it bypasses the {@code DisruptionPolicy}.
   */
  static RuleResult disruptIfServing(PlanInput input, MemberId member, Act act) {
    return input.isServing(member) && act.action() instanceof Action.Disruptive action
        ? new Disrupt(act.stage(), action)
        : act;
  }

  /** Reports the blockers; not applicable if there are none. */
  static RuleResult reportIfAny(List<Blocker> blockers) {
    return blockers.isEmpty() ? notApplicable() : new Report(stage(blockers), blockers);
  }

  /**
   * Waits for the blockers, of which the first determines the stage; not applicable if there are
   * none.
   */
  static RuleResult waitIfBlocked(List<Blocker> blockers) {
    return blockers.isEmpty() ? notApplicable() : new Wait(stage(blockers), blockers);
  }

  /** Waits for something that concerns no single member. */
  static RuleResult waitFor(Reason reason, String message) {
    return waitIfBlocked(List.of(Blocker.of(reason, message)));
  }

  /** Waits for the member with this pod name. */
  static RuleResult waitFor(Stage stage, Reason reason, String pod, String message) {
    return new Wait(stage, List.of(Blocker.of(reason, pod, message)));
  }

  private static Stage stage(List<Blocker> blockers) {
    return new Stage(blockers.getFirst().reason(), blockers.getFirst().message());
  }

  static RuleResult notApplicable() {
    return new NotApplicable();
  }
}
