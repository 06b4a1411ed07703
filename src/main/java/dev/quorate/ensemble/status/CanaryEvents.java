package dev.quorate.ensemble.status;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.MemberStatus;
import dev.quorate.api.RolloutStatus;
import dev.quorate.model.ConditionType;
import dev.quorate.model.Reason;
import java.util.Optional;

/**
 * Creates Kubernetes events about the canary: the first member that a rolling restart gives the new
 * pod template and configuration. The events report that it is being observed for its soak time,
 * has regressed or has passed.
 */
record CanaryEvents(StatusView before, StatusView after, EventCollector events) {

  void collect() {
    reportNewBlocker(Reason.CANARY_SOAKING);
    reportNewBlocker(Reason.CANARY_REGRESSED);
    findCanaryBlocker(before).map(BlockedStatus::member).ifPresent(this::reportIfPassed);
  }

  private void reportNewBlocker(Reason reason) {
    var blocker = findCanaryBlocker(after, reason);
    var canary = blocker.map(BlockedStatus::member);
    var previousCanary = findCanaryBlocker(before, reason).map(BlockedStatus::member);
    if (canary.isPresent() && !canary.equals(previousCanary)) {
      events.add(reason, canary.get(), canary.get() + ": " + blocker.get().message());
    }
  }

  /**
   * The canary has passed if it no longer blocks the rolling restart and the restart continues. It
   * has not passed if another rollout or a revert replaced this one.
   */
  private void reportIfPassed(String canary) {
    var revision = after.rollout().map(RolloutStatus::revision);
    boolean runsDesiredRevision = after.member(canary).map(MemberStatus::revision).equals(revision);
    if (findCanaryBlocker(after).isEmpty() && isRestarting(after) && runsDesiredRevision) {
      events.add(
          Reason.CANARY_PASSED,
          canary,
          "The canary %s stayed healthy on revision %s; the rollout continues with the other members"
              .formatted(canary, revision.orElseThrow()));
    }
  }

  private static Optional<BlockedStatus> findCanaryBlocker(StatusView status) {
    return findCanaryBlocker(status, Reason.CANARY_REGRESSED)
        .or(() -> findCanaryBlocker(status, Reason.CANARY_SOAKING));
  }

  private static Optional<BlockedStatus> findCanaryBlocker(StatusView status, Reason reason) {
    return status.blocked().stream()
        .filter(b -> reason.text().equals(b.reason()) && b.member() != null)
        .findFirst();
  }

  /** Whether the rolling restart is the only thing that keeps the ensemble from being ready. */
  private static boolean isRestarting(StatusView status) {
    return status.hasReason(ConditionType.READY, Reason.RESTARTING_MEMBERS);
  }
}
