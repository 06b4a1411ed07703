package dev.quorate.ensemble.status;

import dev.quorate.api.RolloutStatus;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.health.RestartReason;
import dev.quorate.ensemble.state.health.RevisionChange;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Revisions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The progress of a rolling restart, from which {@code status.rollout} and the UpToDate condition
 * are computed. A pod whose revision (the hash of its template and configuration) is unknown counts
 * as outdated, because an unknown fact counts as unsafe (invariant I2). A pod that does not exist
 * yet is neither updated nor outdated.
 *
 * @param member the pod name of the first member that is not ready
 * @param reason why members are restarted, or empty if none is outdated
 * @param change what has changed for the first outdated member, if that is known
 * @param canary the state of the canary (the first member with the new revision) while the other
 *     members wait for it
 */
record RolloutProgress(
    String revision,
    Optional<String> observerRevision,
    int updated,
    int outdated,
    int total,
    Optional<String> member,
    Optional<Reason> reason,
    Optional<RevisionChange> change,
    Optional<Reason> canary) {

  private static final Set<Reason> CANARY_REASONS =
      Set.of(Reason.CANARY_SOAKING, Reason.CANARY_REGRESSED);

  /** Returns empty if the reconciliation ended before it computed the desired revision. */
  static Optional<RolloutProgress> of(ConditionInput input) {
    return input.revisions().map(revisions -> of(input, revisions));
  }

  private static RolloutProgress of(ConditionInput input, Revisions revisions) {
    List<MemberId> pods =
        input.state().members().values().stream()
            .filter(m -> m.pod().isPresent())
            .map(ObservedMember::id)
            .toList();
    int updated = (int) pods.stream().filter(input::isUpToDate).count();
    return new RolloutProgress(
        revisions.voters(),
        revisions.observers(),
        updated,
        pods.size() - updated,
        input.health().size(),
        findRestartingMember(input),
        findRestartReason(input, revisions),
        input.state().members().values().stream()
            .flatMap(m -> RevisionChange.of(m, revisions).stream())
            .findFirst(),
        findCanaryReason(input));
  }

  private static Optional<String> findRestartingMember(ConditionInput input) {
    return input.health().values().stream()
        .filter(h -> !input.isReady(h.id()) && input.state().statefulSet(h.id().role()).isPresent())
        .map(h -> input.memberName(h.id()))
        .findFirst();
  }

  private static Optional<Reason> findCanaryReason(ConditionInput input) {
    return input.blockers().map(Blocker::reason).filter(CANARY_REASONS::contains).findFirst();
  }

  /** Returns the restart reason of the first outdated member. */
  private static Optional<Reason> findRestartReason(ConditionInput input, Revisions revisions) {
    var ensemble = input.ensemble().orElseThrow();
    return input.state().members().values().stream()
        .flatMap(m -> RestartReason.of(m, revisions, ensemble, input.state().superuser()).stream())
        .map(RestartReason::reason)
        .findFirst();
  }

  boolean isComplete() {
    return outdated == 0;
  }

  /** Describes the progress in one sentence. */
  String describe() {
    return switch (reason.orElse(Reason.UP_TO_DATE)) {
      case RESTART_REQUESTED ->
          "%d of %d members have restarted since the restart was requested"
              .formatted(updated, total);
      case RESTARTING_MEMBERS ->
          "%d of %d members use the current superuser password".formatted(updated, total);
      default ->
          "%d of %d members run revision %s".formatted(updated, total, revision)
              + change.map(known -> "; " + known.describe()).orElse("");
    };
  }

  /** Returns the value of {@code status.rollout}. */
  RolloutStatus toStatus(StatusView before, Instant now) {
    String observers = observerRevision.orElse(null);
    var startedAt = before.rolloutSince(revision);
    // A rollout is finished only when its last member is ready again.
    if (isComplete() && (member.isEmpty() || startedAt.isEmpty())) {
      return new RolloutStatus(revision, observers, updated, total, null, null, null);
    }
    return new RolloutStatus(
        revision,
        observers,
        updated,
        total,
        member.orElse(null),
        canary.or(this::reason).map(Reason::text).or(before::rolloutReason).orElse(null),
        startedAt.orElseGet(() -> Timestamps.format(now)));
  }
}
