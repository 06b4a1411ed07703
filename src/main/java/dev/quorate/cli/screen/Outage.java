package dev.quorate.cli.screen;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An ensemble that cannot commit writes, or for which the operator cannot tell. It comes from the
 * QuorumAvailable condition, so it does not depend on a diagnostic rule.
 *
 * @param confirmed false if the operator cannot tell
 */
public record Outage(String reason, String message, String since, boolean confirmed) {
  /** Introduces the problems that are listed after the outage and its causes. */
  public static final String OTHER_PROBLEMS = "Other problems, not known to cause the outage:";

  private static final List<Reason> REASONS =
      List.of(Reason.QUORUM_LOST, Reason.NO_LEADER, Reason.QUORUM_UNKNOWN);

  static Optional<Outage> of(ClusterFacts facts) {
    return facts
        .condition(ConditionType.QUORUM_AVAILABLE)
        .filter(c -> REASONS.stream().anyMatch(reason -> reason.text().equals(c.reason())))
        .map(c ->
            new Outage(c.reason(), c.message(), c.lastTransitionTime(), Conditions.isFalse(c)));
  }

  /** Returns, for example, {@code Outage: QuorumLost, for 3m}. */
  public String title(Instant now) {
    return "%s: %s, for %s"
        .formatted(confirmed ? "Outage" : "Possible outage", reason, HumanFormat.age(since, now));
  }
}
