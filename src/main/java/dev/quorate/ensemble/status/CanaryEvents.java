package dev.quorate.ensemble.status;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.MemberStatus;
import dev.quorate.api.RolloutStatus;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Labels;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Creates Kubernetes events about the canary: the first member that a rolling restart gives the new
 * pod template and configuration. The events report that it is being observed for its soak time,
 * has regressed, has passed, or was accepted without passing.
 */
record CanaryEvents(StatusView before, StatusView after, EventCollector events) {

  /** Like an unready member, these come before the canary's check, and hide it in the status. */
  private static final Set<Reason> EARLIER_CHECKS =
      Set.of(
          Reason.CLIENTS_IN_PLAINTEXT,
          Reason.SWITCHING_TLS,
          Reason.CLIENTS_WITHOUT_LOGIN,
          Reason.CLIENTS_WITH_LOGIN);

  void collect(ReconcileSummary summary) {
    reportNewBlocker(Reason.CANARY_SOAKING);
    reportNewBlocker(Reason.CANARY_REGRESSED);
    if (summary instanceof ReconcileSummary.Planned planned && findCanaryBlocker(after).isEmpty()) {
      findCanaryBlocker(before)
          .map(BlockedStatus::member)
          .filter(this::rolloutContinues)
          .flatMap(
              canary -> planned.state().pods().filter(pod -> pod.name().equals(canary)).findFirst())
          .ifPresent(pod -> reportEnd(pod, planned));
    }
  }

  private void reportNewBlocker(Reason reason) {
    var blocker = findCanaryBlocker(after, reason);
    var canary = blocker.map(BlockedStatus::member);
    var previousCanary = findCanaryBlocker(before, reason).map(BlockedStatus::member);
    if (canary.isPresent() && !canary.equals(previousCanary)) {
      events.add(reason, canary.get(), canary.get() + ": " + blocker.get().message());
    }
  }

  /** False if another rollout or a revert has replaced the canary's rollout. */
  private boolean rolloutContinues(String canary) {
    var revision = after.rollout().map(RolloutStatus::revision);
    return isRestarting(after) && after.member(canary).map(MemberStatus::revision).equals(revision);
  }

  private void reportEnd(PodFacts canary, ReconcileSummary.Planned planned) {
    int soakSeconds = planned.validated().ensemble().rollout().canarySoakSeconds();
    if (canary.has(PodFacts.Flag.CANARY_ACCEPTED)) {
      report(
          Reason.CANARY_ACCEPTED,
          canary,
          "was accepted with the annotation %s=%s".formatted(Labels.CANARY, Labels.ACCEPTED));
    } else if (soakSeconds == 0) {
      report(
          Reason.CANARY_ACCEPTED,
          canary,
          "is no longer checked, because spec.rollout.canarySoakSeconds is 0");
    } else if (hasPassed(canary, planned.state().now().minusSeconds(soakSeconds))) {
      report(
          Reason.CANARY_PASSED, canary, "stayed healthy on revision " + canary.describeRevision());
    }
  }

  private boolean hasPassed(PodFacts canary, Instant latestStart) {
    return canary.readiness().readySince().filter(since -> !since.isAfter(latestStart)).isPresent()
        && after.members().stream().allMatch(member -> Boolean.TRUE.equals(member.ready()))
        && after.blocked().stream()
            .noneMatch(blocker ->
                EARLIER_CHECKS.stream()
                    .map(Reason::text)
                    .anyMatch(text -> text.equals(blocker.reason())));
  }

  private void report(Reason reason, PodFacts canary, String outcome) {
    events.add(
        reason,
        canary.name(),
        "The canary %s %s; the rollout continues with the other members"
            .formatted(canary.name(), outcome));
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
