package dev.quorate.ensemble.plan;

import java.util.List;
import java.util.stream.Stream;

/** Records in {@link Stage#decidedBy} which rules and gates have shaped a result. */
public final class DecisionTrail {
  private DecisionTrail() {}

  /** Puts a name before those that the result has. */
  public static RuleResult startWith(String name, RuleResult result) {
    return withNames(result, List.of(name), namesOf(result));
  }

  /** Returns the later result with the names of both. */
  public static RuleResult follow(RuleResult earlier, RuleResult later) {
    return withNames(later, namesOf(earlier), namesOf(later));
  }

  /** Puts a name after those that the result has. */
  public static RuleResult endWith(RuleResult result, String name) {
    return withNames(result, namesOf(result), List.of(name));
  }

  /**
   * Returns what a check has made of a result. The check is named only if it changed something, and
   * has not added a more specific name itself.
   */
  public static RuleResult revise(RuleResult before, String check, RuleResult after) {
    if (after.equals(before)) {
      return before;
    }
    var added = namesOf(before).containsAll(namesOf(after)) ? List.of(check) : namesOf(after);
    return withNames(after, namesOf(before), added);
  }

  private static List<String> namesOf(RuleResult result) {
    return result.findStage().map(Stage::decidedBy).orElse(List.of());
  }

  private static RuleResult withNames(RuleResult result, List<String> first, List<String> last) {
    var names = Stream.concat(first.stream(), last.stream()).distinct().toList();
    return switch (result) {
      case RuleResult.NotApplicable _ -> result;
      case RuleResult.Act(var stage, var action) ->
          new RuleResult.Act(stage.withDecidedBy(names), action);
      case RuleResult.Disrupt(var stage, var action) ->
          new RuleResult.Disrupt(stage.withDecidedBy(names), action);
      case RuleResult.Held(var stage, var blockers, var until) ->
          new RuleResult.Held(stage.withDecidedBy(names), blockers, until);
      case RuleResult.Wait(var stage, var blockers) ->
          new RuleResult.Wait(stage.withDecidedBy(names), blockers);
      case RuleResult.Report(var stage, var blockers) ->
          new RuleResult.Report(stage.withDecidedBy(names), blockers);
    };
  }
}
