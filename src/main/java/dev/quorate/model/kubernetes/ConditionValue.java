package dev.quorate.model.kubernetes;

import dev.quorate.model.Reason;

/**
 * The status, reason and message of one Kubernetes condition, without its type and transition time.
 */
public record ConditionValue(ConditionStatus status, Reason reason, String message) {

  /** The values of a condition's {@code status} field. */
  public enum ConditionStatus {
    TRUE("True"),
    FALSE("False"),
    UNKNOWN("Unknown");

    private final String text;

    ConditionStatus(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  public static ConditionValue ofTrue(Reason reason, String message) {
    return new ConditionValue(ConditionStatus.TRUE, reason, message);
  }

  public static ConditionValue ofFalse(Reason reason, String message) {
    return new ConditionValue(ConditionStatus.FALSE, reason, message);
  }

  public static ConditionValue ofUnknown(Reason reason, String message) {
    return new ConditionValue(ConditionStatus.UNKNOWN, reason, message);
  }

  /**
   * Returns False, the normal state of a condition that is True only when something is abnormal.
   */
  public static ConditionValue asExpected() {
    return ofFalse(Reason.AS_EXPECTED, "");
  }

  /** Creates a False value that asks the user to correct the spec. */
  public static ConditionValue invalidSpec(String message) {
    return ofFalse(Reason.INVALID_SPEC, message);
  }

  public ConditionValue withMessage(String text) {
    return new ConditionValue(status, reason, text);
  }

  public boolean isTrue() {
    return status == ConditionStatus.TRUE;
  }
}
