package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.model.Reason;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the members that the planner waits for because they are not synced, each with its cause, as
 * blockers or as a status message.
 */
public final class UnsyncedMembers {
  private UnsyncedMembers() {}

  public static List<Blocker> blockers(PlanInput input) {
    return Stream.concat(
            input.health().values().stream()
                .filter(h -> needsWaiting(input, h))
                .map(h -> Blocker.of(h.reason(), input.podName(h.id()), h.message())),
            UnmanagedVoterRule.blockers(input).stream())
        .toList();
  }

  public static String describe(PlanInput input) {
    String members =
        input.health().values().stream()
            .filter(h -> needsWaiting(input, h))
            .map(h -> input.podName(h.id()) + ": " + h.message())
            .collect(Collectors.joining("; "));
    return members.isEmpty() ? "every member is synced" : members;
  }

  /**
   * A queued member, or a synced one without a vote, waits for the operator, so the operator does
   * not wait for it.
   */
  private static boolean needsWaiting(PlanInput input, MemberHealth health) {
    return !health.isSynced()
        && health.reason() != Reason.MEMBER_WITHOUT_VOTE
        && !input.state().waitsToJoin(health.id());
  }
}
