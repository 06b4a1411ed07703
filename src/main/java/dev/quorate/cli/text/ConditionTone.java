package dev.quorate.cli.text;

import dev.quorate.api.Condition;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Decides whether a status condition is healthy, and which color it gets. Some conditions are
 * healthy when True, others when False.
 */
public final class ConditionTone {
  private static final String TRUE = "True";
  private static final String FALSE = "False";

  private static final Map<String, String> HEALTHY_STATUS =
      Map.ofEntries(
          Map.entry(ConditionType.READY.text(), TRUE),
          Map.entry(ConditionType.QUORUM_AVAILABLE.text(), TRUE),
          Map.entry(ConditionType.MEMBERSHIP_IN_SYNC.text(), TRUE),
          Map.entry(ConditionType.UP_TO_DATE.text(), TRUE),
          Map.entry(ConditionType.DIAGNOSIS_CLEAR.text(), TRUE),
          Map.entry(ConditionType.DEGRADED.text(), FALSE),
          Map.entry(ConditionType.PAUSED.text(), FALSE),
          Map.entry(ConditionType.RECONCILING.text(), FALSE),
          Map.entry(ConditionType.STALLED.text(), FALSE),
          Map.entry(ConditionType.SPEC_WARNINGS.text(), FALSE),
          Map.entry(ConditionType.ENCRYPTED.text(), TRUE),
          Map.entry(ConditionType.RESTORED.text(), TRUE));

  private ConditionTone() {}

  public static boolean isHealthy(Condition condition) {
    return Objects.equals(condition.status(), HEALTHY_STATUS.get(condition.type()));
  }

  /** Returns a table cell with the reason of the Ready condition. */
  public static Cell readyCell(List<Condition> conditions) {
    return Conditions.find(conditions, ConditionType.READY)
        .map(c -> Cell.of(of(c), c.reason()))
        .orElse(Cell.of(Tone.WARNING, "no status"));
  }

  public static Tone of(Condition condition) {
    if (isHealthy(condition)) {
      return Tone.GOOD;
    }
    boolean isCritical =
        condition.type().equals(ConditionType.QUORUM_AVAILABLE.text())
            || condition.type().equals(ConditionType.STALLED.text());
    return isCritical && !"Unknown".equals(condition.status()) ? Tone.BAD : Tone.WARNING;
  }
}
