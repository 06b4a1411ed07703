package dev.quorate.tenant.user.plan;

import dev.quorate.api.Condition;
import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUserStatus;
import dev.quorate.model.Durations;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.tenant.credential.IssuedCredentials;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides what a user reports. Its existing credentials stay valid while it is blocked or its
 * ensemble is unavailable, so they also stay in the status and in the ACLs.
 */
record UserStatusRule(UserFacts facts) {

  /** No informer watches the Secret of {@code spec.passwordSecretName}. */
  private static final Duration PASSWORD_POLL_INTERVAL = Duration.ofSeconds(30);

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

  /** The status keeps the identity of a lost Secret, so that it gets its grace period later. */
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

  UserPlan unavailable(ConditionValue cause) {
    return blocked(withRevocation(cause));
  }

  private ConditionValue withRevocation(ConditionValue cause) {
    return facts.isRevocationPending()
        ? cause.withMessage(
            "the revocation is waiting, and the credentials may still work: " + cause.message())
        : cause;
  }

  /** Leaves the Secret as it is. */
  UserPlan blocked(ConditionValue cause) {
    // The status may show a SASL login that the members' Secret does not confirm.
    var shown = identityInSecret(_ -> true).filter(identity -> !identity.isRevoked());
    var notAfter = shown.map(_ -> facts.user().getStatus()).map(ZookeeperUserStatus::notAfter);
    return new UserPlan(
        UserFacts.clusterOf(facts.user()).map(this::rememberSecret).stream().toList(),
        new UserPlan.Report(
            cause, shown.map(UserIdentity::toDisplayString), notAfter, List.of(), delay(cause)));
  }

  private UserWrite rememberSecret(ResourceID cluster) {
    var claimed = facts.claimed();
    var logins = facts.ensemble().map(EnsembleFacts::logins).orElse(SaslLogins.NONE);
    var identity =
        isSecretTrusted() && claimed.predates(claimed.revocations().of(facts.name()))
            ? Optional.of(UserIdentity.revoked(facts.name()))
            : identityInSecret(login -> logins.confirms(facts.user(), login));
    var certificateSince = facts.known().flatMap(KnownUser::certificateSince);
    return new UserWrite.Remember(
        new KnownUser(cluster, identity, certificateSince, facts.unpublished()));
  }

  /**
   * Anyone who can write Secrets in the user's namespace can claim a login. That claim counts only
   * if the namespace has access to the ensemble, or had access when the login was issued.
   */
  private boolean isSecretTrusted() {
    return facts.ownedSecret().isPresent()
        && (!facts.isDenied() || facts.reportedIdentity().isPresent());
  }

  private Optional<UserIdentity> identityInSecret(Predicate<String> ownsSaslLogin) {
    return isSecretTrusted()
        ? facts
            .claimed()
            .accepted(ownsSaslLogin, facts.now())
            .findIdentity(facts.name(), facts.now())
        : Optional.empty();
  }

  private Duration delay(ConditionValue ready) {
    var spec = facts.user().getSpec();
    if (spec == null) {
      return ResourceRequeueDelays.forCondition(ready);
    }
    // Members usually get a SASL password within seconds, and no event reports that they have it.
    var delay =
        spec.type() == UserType.SASL && !ready.isTrue() && isRecent(ready)
            ? ResourceRequeueDelays.SOON
            : ResourceRequeueDelays.forCondition(ready);
    return spec.passwordSecretName() == null ? delay : Durations.min(delay, PASSWORD_POLL_INTERVAL);
  }

  private boolean isRecent(ConditionValue ready) {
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
