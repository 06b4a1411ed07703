package dev.quorate.plan;

import dev.quorate.model.Reason;
import java.util.Set;

/** What an ensemble as a whole is going through, in the words of the Ready condition. */
public record Stage(Reason reason, String message) {
  private static final Set<Reason> REMINDERS =
      Set.of(
          Reason.CERTIFICATE_EXPIRING,
          Reason.CERTIFICATE_NOT_TAKEN,
          Reason.CHANGING_AUTHORITIES,
          Reason.ROOT_MISSING,
          Reason.SPEC_WARNING);

  /** Whether it tells of something that is to be done while the specification is in force. */
  public static boolean isReminder(Reason reason) {
    return REMINDERS.contains(reason);
  }

  /** Whether the specification is in force. */
  public boolean isReady() {
    return reason == Reason.ENSEMBLE_READY || isReminder(reason);
  }
}
