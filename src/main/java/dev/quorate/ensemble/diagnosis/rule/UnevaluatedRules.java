package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** The diagnostic rule that reports other rules whose result has been unknown for a long time. */
public final class UnevaluatedRules {
  /** Longer than any rule needs to collect its samples after a restart or an election. */
  private static final Duration MAX_GAP = Duration.ofMinutes(15);

  public static final DiagnosticRule RULE =
      DiagnosticRule.rule("D62", "RulesNotEvaluated", ProblemArea.NETWORK, Severity.WARNING)
          .withAdvice(
              "has provided no data for some diagnostic rules for 15 minutes",
              "These rules and their alerts cannot report a problem",
              "Check that the operator can reach every member, and that the members report all metrics",
              SuggestedCommands.STATUS)
          .firesWhen(
              ConsecutiveSamples.FIRST_SAMPLE.withWindow(MAX_GAP).clearingImmediately(),
              new RuleCheck.OfEnsemble(UnevaluatedRules::check));

  private UnevaluatedRules() {}

  private static Evaluation check(RecentSamples samples) {
    Set<String> rules = new TreeSet<>();
    Set<String> pods = new TreeSet<>();
    samples
        .gaps()
        .forEach((gap, since) -> {
          if (since.plus(MAX_GAP).isBefore(samples.latest().at())) {
            rules.add(gap.rule());
            gap.pod().ifPresent(pods::add);
          }
        });
    String members = pods.isEmpty() ? "" : "; affected members: " + String.join(", ", pods);
    return Evaluation.matchIf(
        !rules.isEmpty(), Severity.WARNING, String.join(", ", rules) + members);
  }
}
