package dev.quorate.ensemble.state.health;

import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;

/**
 * The state of one member, as a reason and an explanatory message. {@link MemberHealthCheck}
 * computes it.
 *
 * @param message empty if the reason needs no explanation
 */
public record MemberHealth(MemberId id, Reason reason, String message) {
  public boolean isSynced() {
    return reason == Reason.MEMBER_SYNCED;
  }
}
