package dev.quorate.model.kubernetes;

import dev.quorate.api.Condition;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ConditionValue.ConditionStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the status conditions of any Quorate resource. A missing list, null, counts as empty. */
public final class Conditions {
  private Conditions() {}

  public static Optional<Condition> find(List<Condition> conditions, String type) {
    return Stream.ofNullable(conditions)
        .flatMap(List::stream)
        .filter(condition -> type.equals(condition.type()))
        .findFirst();
  }

  public static Optional<Condition> find(List<Condition> conditions, ConditionType type) {
    return find(conditions, type.text());
  }

  public static boolean isTrue(Condition condition) {
    return ConditionStatus.TRUE.text().equals(condition.status());
  }

  public static boolean isFalse(Condition condition) {
    return ConditionStatus.FALSE.text().equals(condition.status());
  }

  /** Returns the {@code lastTransitionTime} of a condition, which stays while its status stays. */
  public static String transitionTime(
      List<Condition> previous, String type, ConditionStatus status, Instant now) {
    return find(previous, type)
        .filter(condition -> status.text().equals(condition.status()))
        .map(Condition::lastTransitionTime)
        .orElseGet(() -> Timestamps.format(now));
  }
}
