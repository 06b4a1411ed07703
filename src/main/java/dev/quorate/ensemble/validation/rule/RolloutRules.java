package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.kubernetes.Labels;

/** Validates the {@code restart-at} and {@code plan} annotations. */
public final class RolloutRules {
  private static final int MAX_ANNOTATION_LENGTH = 64;

  private RolloutRules() {}

  /**
   * The value is only compared, not parsed as a time. It is restricted because it is copied to the
   * pods' annotations.
   */
  public static void checkRestartAnnotation(ValidationInput input, ValidationReport report) {
    String annotation = input.annotation(Labels.RESTART_AT);
    if (annotation != null && !annotation.matches("[!-~]{1," + MAX_ANNOTATION_LENGTH + "}")) {
      report.reject(
          "metadata.annotations." + Labels.RESTART_AT,
          MessageValues.quote(annotation)
              + " is not 1 to 64 printable ASCII characters without spaces",
          "use the current time, such as 2026-01-31T12:00:00Z");
    }
  }

  /**
   * A user who sets this annotation probably wants to approve changes, so an unclear value is
   * rejected instead of ignored.
   */
  public static void checkPlanAnnotation(ValidationInput input, ValidationReport report) {
    String annotation = input.annotation(Labels.PLAN);
    if (annotation != null && !annotation.equals("true") && !annotation.equals("false")) {
      report.reject(
          "metadata.annotations." + Labels.PLAN,
          MessageValues.quote(annotation) + " is not \"true\" or \"false\"",
          "use \"true\" to review and approve changes before they are applied, or remove"
              + " the annotation");
    }
  }
}
