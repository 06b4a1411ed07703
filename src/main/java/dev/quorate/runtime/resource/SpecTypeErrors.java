package dev.quorate.runtime.resource;

import dev.quorate.model.kubernetes.ConditionValue;
import java.util.List;
import java.util.Optional;

/** Reports spec fields whose values have the wrong type as an InvalidSpec condition. */
public final class SpecTypeErrors {
  private SpecTypeErrors() {}

  /**
   * Returns the condition; empty if there are no errors.
   *
   * @param errors the errors, each as {@code path: message}; null if there are none
   */
  public static Optional<ConditionValue> toCondition(List<String> errors) {
    return errors == null || errors.isEmpty()
        ? Optional.empty()
        : Optional.of(ConditionValue.invalidSpec(String.join("; ", errors)));
  }
}
