package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.api.ProblemStatus;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.ConditionType;
import dev.quorate.model.ConditionValue;
import dev.quorate.model.ConditionValue.ConditionStatus;
import java.util.List;
import java.util.Optional;

/**
 * Computes the DiagnosisClear condition, which is False while the diagnosis reports a warning or a
 * critical problem. Its reason is then the rule of the root cause. It is not about the spec, so
 * neither Ready nor any other condition depends on it.
 */
final class DiagnosisCondition {
  private static final String REASON_CLEAR = "NoProblemFound";
  private static final String REASON_NOT_EXAMINED = "NotExamined";

  /** The value while no member runs that could be examined. */
  static final ConditionText STOPPED =
      new ConditionText(ConditionStatus.UNKNOWN, REASON_NOT_EXAMINED, "spec.stopped is true");

  private DiagnosisCondition() {}

  /**
   * The status, reason and message of a condition. The reason is a string, because it can be the
   * name of a diagnostic rule.
   */
  record ConditionText(ConditionStatus conditionStatus, String reason, String message) {
    static ConditionText of(ConditionValue value) {
      return new ConditionText(value.status(), value.reason().text(), value.message());
    }
  }

  static ConditionText evaluate(
      DiagnosisResult diagnosis, List<ProblemStatus> problems, StatusView before) {
    return ProblemStatuses.findRootCause(problems)
        .map(rootCause ->
            new ConditionText(
                ConditionStatus.FALSE, rootCause.rule(), message(rootCause, problems)))
        .or(() -> keepPreviousIfClear(diagnosis, before))
        .orElseGet(() -> withoutProblem(diagnosis.clear()));
  }

  /** Keeps a True condition after an operator restart, until there are enough samples to decide. */
  private static Optional<ConditionText> keepPreviousIfClear(
      DiagnosisResult diagnosis, StatusView before) {
    return diagnosis.warmingUp()
        ? before
            .condition(ConditionType.DIAGNOSIS_CLEAR)
            .filter(c -> ConditionStatus.TRUE.text().equals(c.status()))
            .map(DiagnosisCondition::copyOf)
        : Optional.empty();
  }

  private static ConditionText copyOf(Condition condition) {
    return new ConditionText(ConditionStatus.TRUE, condition.reason(), condition.message());
  }

  private static ConditionText withoutProblem(Probed<Boolean> clear) {
    return switch (clear) {
      case Probed.Known<Boolean> _ -> new ConditionText(ConditionStatus.TRUE, REASON_CLEAR, "");
      case Probed.Unknown<Boolean>(String cause) ->
          new ConditionText(ConditionStatus.UNKNOWN, REASON_NOT_EXAMINED, cause);
    };
  }

  private static String message(ProblemStatus rootCause, List<ProblemStatus> problems) {
    long others = problems.stream().filter(ProblemStatuses::isAtLeastWarning).count() - 1;
    String more = others == 0 ? "" : "; status.problems lists %d more".formatted(others);
    return ProblemStatuses.formatMessage(rootCause.message(), rootCause, more);
  }
}
