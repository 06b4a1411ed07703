package dev.quorate.tenant.user.plan;

import dev.quorate.api.Condition;
import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUserStatus;
import dev.quorate.model.Durations;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.tenant.credential.IssuedCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Ends a plan with the status of a user. Each method stands for one situation. If the operator
 * cannot write the Secret, the credentials that it already has stay valid, so the status keeps
 * showing them.
 */
record UserStatusRule(UserFacts facts) {

  /** No informer watches the Secret of {@code spec.passwordSecretName}. */
  private static final Duration PASSWORD_POLL_INTERVAL = Duration.ofSeconds(30);

  /** The Secret shows a revocation that the record of revocations has lost. */
  Optional<ConditionValue> findMissingRecord(EnsembleFacts ensemble) {
    if (!facts.claimed().isRecordMissing()) {
      return Optional.empty();
    }
    return Optional.of(
        ConditionValue.ofFalse(
            Reason.REVOCATIONS_MISSING,
            ("Secret %s lacks the last revocation of this user, so the operator cannot recognize the"
                    + " revoked credentials; restore that Secret, or set the annotation %s to a new value")
                .formatted(ensemble.recordName(), Labels.REVOKE_AT)));
  }

  /** The Secret has been written. */
  UserPlan.Report issued(
      IssuedCredentials credentials, ConditionValue ready, List<ClusterEvent> events) {
    return new UserPlan.Report(
        ready,
        Optional.of(credentials.userIdentity().toDisplayString()),
        credentials.certificateExpiry().map(Instant::toString),
        events,
        delay(ready));
  }

  /** A user that is ready stays ready, because a paused ensemble still accepts it. */
  UserPlan whilePaused(ConditionValue cause) {
    boolean isReady =
        StatusConditions.isReady(conditions(), facts.user().getMetadata().getGeneration());
    return isReady && !hasLostSecret() && !facts.isRevocationPending()
        ? UserPlan.keepStatus(ResourceRequeueDelays.STEADY_STATE)
        : whileAclsCannotChange(cause);
  }

  /** After an operator restart, the status stays valid until the ensemble has been reconciled. */
  UserPlan whileNotReady(ConditionValue cause) {
    boolean isCurrent =
        StatusConditions.hasObservedGeneration(
            conditions(), facts.user().getMetadata().getGeneration());
    return isCurrent && facts.ensemble().isEmpty() && !facts.isRevocationPending()
        ? UserPlan.keepStatus(ResourceRequeueDelays.WHILE_WAITING)
        : unavailable(cause);
  }

  /**
   * The ensemble serves clients, but would not accept new credentials. The status keeps the
   * identity of a deleted Secret, so that it gets its grace period later.
   */
  UserPlan whileAclsCannotChange(ConditionValue cause) {
    if (!hasLostSecret()) {
      return unavailable(cause);
    }
    var lost = withRevocation(OwnedObjectMetadata.withMissingObject("Secret", facts.user(), cause));
    return new UserPlan(
        List.of(),
        UserPlan.Report.ofCondition(facts.user(), lost, ResourceRequeueDelays.STEADY_STATE));
  }

  private boolean hasLostSecret() {
    return facts.reportedIdentity().isPresent() && facts.ownedSecret().isEmpty();
  }

  /** The ensemble cannot be used, which also holds up a requested revocation. */
  UserPlan unavailable(ConditionValue cause) {
    return blocked(withRevocation(cause));
  }

  private ConditionValue withRevocation(ConditionValue cause) {
    return facts.isRevocationPending()
        ? cause.withMessage(
            "the revocation is waiting, and the credentials may still work: " + cause.message())
        : cause;
  }

  /** The Secret stays as it is, for a cause that does not hold up a revocation. */
  UserPlan blocked(ConditionValue cause) {
    var existing = new ExistingIdentity(facts);
    var shown = existing.forStatus();
    var notAfter = shown.map(_ -> facts.user().getStatus()).map(ZookeeperUserStatus::notAfter);
    return new UserPlan(
        UserFacts.clusterOf(facts.user()).map(existing::remember).stream().toList(),
        new UserPlan.Report(
            cause, shown.map(UserIdentity::toDisplayString), notAfter, List.of(), delay(cause)));
  }

  private Duration delay(ConditionValue ready) {
    var spec = facts.user().getSpec();
    if (spec == null) {
      return ResourceRequeueDelays.forCondition(ready);
    }
    // Members usually get a SASL password within seconds, and no event reports that they have it.
    var delay =
        spec.type() == UserType.SASL && !ready.isTrue() && hasChangedRecently(ready)
            ? ResourceRequeueDelays.SOON
            : ResourceRequeueDelays.forCondition(ready);
    return spec.passwordSecretName() == null ? delay : Durations.min(delay, PASSWORD_POLL_INTERVAL);
  }

  private boolean hasChangedRecently(ConditionValue ready) {
    var now = facts.now();
    var since =
        new StatusConditions(conditions(), 0, now)
            .toCondition(StatusConditions.READY, ready)
            .lastTransitionTime();
    return since.compareTo(now.minus(ResourceRequeueDelays.WHILE_WAITING).toString()) > 0
        && since.compareTo(now.plusSeconds(1).toString()) < 0;
  }

  private List<Condition> conditions() {
    return facts.user().getStatus() == null ? null : facts.user().getStatus().conditions();
  }
}
