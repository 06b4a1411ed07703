package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.api.ProblemStatus;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.ConditionValue.ConditionStatus;
import java.util.List;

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

    static ConditionText stillTrue(Condition previous) {
      return new ConditionText(ConditionStatus.TRUE, previous.reason(), previous.message());
    }
  }

  static ConditionText evaluate(
      DiagnosisResult diagnosis, List<ProblemStatus> problems, StatusView before) {
    var rootCause = ProblemStatuses.findRootCause(problems);
    if (rootCause.isPresent()) {
      return new ConditionText(
          ConditionStatus.FALSE, rootCause.get().rule(), message(rootCause.get(), problems));
    }
    // Keep a True condition after an operator restart, until there are enough samples to decide.
    if (diagnosis.warmingUp() && before.isTrue(ConditionType.DIAGNOSIS_CLEAR)) {
      return ConditionText.stillTrue(before.condition(ConditionType.DIAGNOSIS_CLEAR).orElseThrow());
    }
    return diagnosis.clear() instanceof Probed.Unknown<Boolean>(String cause)
        ? new ConditionText(ConditionStatus.UNKNOWN, REASON_NOT_EXAMINED, cause)
        : new ConditionText(ConditionStatus.TRUE, REASON_CLEAR, "");
  }

  private static String message(ProblemStatus rootCause, List<ProblemStatus> problems) {
    long others = problems.stream().filter(ProblemStatuses::isAtLeastWarning).count() - 1;
    String more = others == 0 ? "" : "; status.problems lists %d more".formatted(others);
    return ProblemStatuses.formatMessage(rootCause.message(), rootCause, more);
  }
}
