package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.rule.Evaluation;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.diagnosis.sample.Thresholds;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.ObservedStates;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Evaluates a single diagnostic rule on samples that are one minute apart. */
final class RuleEvaluations {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private RuleEvaluations() {}

  /**
   * Returns the result for the ensemble or, if the rule is evaluated per member, for the member
   * {@code memberId}.
   */
  static Evaluation evaluate(
      String rule, EnsembleSampleBuilder before, EnsembleSampleBuilder now, int memberId) {
    return evaluate(rule, List.of(before, now), memberId);
  }

  /** Evaluates the rule on any number of samples, oldest first. */
  static Evaluation evaluate(String rule, List<EnsembleSampleBuilder> history, int memberId) {
    var time = ObservedStates.NOW.minus(MINUTE.multipliedBy(history.size() - 1L));
    var samples = RecentSamples.first(history.getFirst().buildAt(time));
    for (var sample : history.subList(1, history.size())) {
      time = time.plus(MINUTE);
      samples = samples.next(sample.buildAt(time));
    }
    var diagnosticRule = DiagnosticRules.findByName(rule).orElseThrow();
    var member =
        diagnosticRule.check().isPerMember()
            ? Optional.of(new MemberId(memberId))
            : Optional.<MemberId>empty();
    return diagnosticRule
        .check()
        .evaluate(samples, diagnosticRule.severityLimits(Thresholds.defaults()))
        .stream()
        .filter(result -> result.member().equals(member))
        .findFirst()
        .orElseThrow()
        .evaluation();
  }

  /** Evaluates the rule for an ensemble that was healthy one minute earlier. */
  static Evaluation evaluate(String rule, EnsembleSampleBuilder now, int memberId) {
    return evaluate(rule, EnsembleSampleBuilder.healthy(), now, memberId);
  }

  static Optional<Severity> severityOf(Evaluation evaluation) {
    return evaluation instanceof Evaluation.Match match
        ? Optional.of(match.severity())
        : Optional.empty();
  }
}
