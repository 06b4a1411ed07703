package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.sample.Thresholds;
import java.util.Optional;
import java.util.Set;

/**
 * A diagnostic rule: one kind of problem, with the check that detects it and the advice for users.
 *
 * @param id the rule's number, for example {@code D11}
 * @param name the CamelCase reason in status, events and metrics; once published it is part of the
 *     API
 * @param severity the minimum severity; the measured value or the duration can raise it
 * @param consequences the names of the rules that can fire as a result of this problem
 */
public record DiagnosticRule(
    String id,
    String name,
    ProblemArea problemArea,
    Severity severity,
    Advice advice,
    ConsecutiveSamples consecutiveSamples,
    RuleCheck check,
    Set<String> consequences) {
  private static final String RUNBOOK_DIRECTORY = "docs/runbooks/";

  public DiagnosticRule {
    consequences = Set.copyOf(consequences);
  }

  /** Returns the check if it compares a value with a threshold. */
  public Optional<ThresholdMeasure> thresholdMeasure() {
    return check instanceof ThresholdMeasure thresholdMeasure
        ? Optional.of(thresholdMeasure)
        : Optional.empty();
  }

  /** Returns the effective limits, taking an overridden threshold into account. */
  public SeverityLimits severityLimits(Thresholds thresholds) {
    return thresholdMeasure()
        .map(m -> m.severityLimits(thresholds.overrides().getOrDefault(name, m.threshold())))
        .orElse(SeverityLimits.NONE);
  }

  /** Returns the path of the rule's runbook in the repository. */
  public String runbookPath() {
    return RUNBOOK_DIRECTORY + name + ".md";
  }

  /** Names the rules that can fire as a result of this problem. */
  DiagnosticRule causing(String... rules) {
    return new DiagnosticRule(
        id, name, problemArea, severity, advice, consecutiveSamples, check, Set.of(rules));
  }

  static AdviceStep rule(String id, String name, ProblemArea problemArea, Severity severity) {
    return new AdviceStep(id, name, problemArea, severity);
  }

  /** The first step of building a rule, which adds the advice. */
  record AdviceStep(String id, String name, ProblemArea problemArea, Severity severity) {
    CheckStep withAdvice(String symptom, String impact, String remedy, String command) {
      return new CheckStep(this, new Advice(symptom, impact, remedy, command));
    }
  }

  /** The last step of building a rule, which adds the check. */
  record CheckStep(AdviceStep header, Advice advice) {
    DiagnosticRule firesWhen(ConsecutiveSamples consecutiveSamples, RuleCheck check) {
      return new DiagnosticRule(
          header.id,
          header.name,
          header.problemArea,
          header.severity,
          advice,
          consecutiveSamples,
          check,
          Set.of());
    }
  }
}
