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

  /** Returns what a check has made of a result. The check is named only if it changed something. */
  public static RuleResult revise(RuleResult before, String check, RuleResult after) {
    return after.equals(before) ? before : withNames(after, namesOf(before), List.of(check));
  }

  private static List<String> namesOf(RuleResult result) {
    return switch (result) {
      case RuleResult.NotApplicable _ -> List.of();
      case RuleResult.Act act -> act.stage().decidedBy();
      case RuleResult.Disrupt disruption -> disruption.stage().decidedBy();
      case RuleResult.Held held -> held.stage().decidedBy();
      case RuleResult.Wait wait -> wait.stage().decidedBy();
      case RuleResult.Report report -> report.stage().decidedBy();
    };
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
