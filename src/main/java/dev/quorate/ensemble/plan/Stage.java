package dev.quorate.ensemble.plan;

import dev.quorate.model.Reason;
import java.util.List;
import java.util.Set;

/**
 * The overall state of an ensemble, such as waiting for its first quorum, restarting members or
 * ready. It provides the reason and the message of the Ready condition.
 *
 * @param decidedBy the names of the rules and gates that led to this stage, in order; for the debug
 *     log only
 */
public record Stage(Reason reason, String message, List<String> decidedBy) {
  private static final Set<Reason> REMINDERS =
      Set.of(
          Reason.CERTIFICATE_EXPIRING,
          Reason.CERTIFICATE_NOT_TAKEN,
          Reason.CHANGING_AUTHORITIES,
          Reason.ROOT_MISSING,
          Reason.SPEC_WARNING);

  /** Creates a stage to which the planner adds the names later. */
  public Stage(Reason reason, String message) {
    this(reason, message, List.of());
  }

  public Stage withDecidedBy(List<String> names) {
    return new Stage(reason, message, names);
  }

  /** Whether the reason only reminds the user of a task, while the ensemble matches its spec. */
  public static boolean isReminder(Reason reason) {
    return REMINDERS.contains(reason);
  }

  /** Whether the ensemble matches its spec. */
  public boolean isReady() {
    return reason == Reason.ENSEMBLE_READY || isReminder(reason);
  }
}
