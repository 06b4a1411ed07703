package dev.quorate.tenant.user;

import static dev.quorate.runtime.resource.ResourceRequeueDelays.requeueAfter;

import dev.quorate.api.BindingStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserSpec;
import dev.quorate.api.ZookeeperUserStatus;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Durations;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.SpecTypeErrors;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.runtime.resource.StatusReporter;
import dev.quorate.tenant.credential.IssuedCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.user.plan.UserTypeCheck;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reconciles ZookeeperUser resources. Each user gets a Secret with the credentials and connection
 * details that its application needs.
 */
@ControllerConfiguration(
    name = "zookeeperuser",
    fieldManager = Labels.MANAGER,
    triggerReconcilerOnAllEvents = true)
public record UserReconciler(
    EnsembleLookup ensembles,
    UserSecretWriter secrets,
    CredentialRevoker revoker,
    UserFinalizer finalizer,
    UserZnodeIndex index,
    StatusReporter statusReporter,
    InstantSource clock)
    implements Reconciler<ZookeeperUser> {
  private static final Duration PASSWORD_POLL_INTERVAL = Duration.ofSeconds(30);

  @Override
  public UpdateControl<ZookeeperUser> reconcile(
      ZookeeperUser user, Context<ZookeeperUser> context) {
    if (context.isPrimaryResourceDeleted()
        || (user.isMarkedForDeletion() && !user.hasFinalizer(Labels.REVOKE))) {
      return UpdateControl.noUpdate();
    }
    try {
      return switch (finalizer.reconcile(user)) {
        case UserFinalizer.Result.Retry(Duration delay) -> requeueAfter(delay);
        case UserFinalizer.Result.Wait(ConditionValue cause) ->
            report(user, Optional.empty(), cause, context);
        case UserFinalizer.Result.Proceed(var problem) ->
            user.isMarkedForDeletion()
                ? UpdateControl.noUpdate()
                : reconcileExisting(user, problem, context);
      };
    } catch (RuntimeException e) {
      // A user whose Secret cannot be written must not keep the ZookeeperZnodes of others waiting.
      findClusterId(user)
          .ifPresent(cluster -> index.putUserIfAbsent(ResourceID.fromResource(user), cluster));
      throw e;
    }
  }

  private static Optional<ResourceID> findClusterId(ZookeeperUser user) {
    return Optional.ofNullable(user.getSpec())
        .map(ZookeeperUserSpec::clusterRef)
        .filter(reference -> reference.name() != null)
        .map(reference -> EnsembleLookup.clusterId(user, reference));
  }

  /** A problem with the finalizer only shows in the status, so that credentials keep working. */
  private UpdateControl<ZookeeperUser> reconcileExisting(
      ZookeeperUser user,
      Optional<ConditionValue> finalizerProblem,
      Context<ZookeeperUser> context) {
    var cached =
        Optional.ofNullable(user.getSpec())
            .flatMap(spec -> ensembles.findCached(user, spec.clusterRef()));
    // A revocation does not depend on the rest of the spec being valid.
    cached.ifPresent(found -> revoker.enforce(user, found));
    var violation = validateSpec(user);
    if (violation.isPresent()) {
      return report(user, Optional.empty(), violation.get(), context);
    }
    return switch (ensembles.find(user, user.getSpec().clusterRef())) {
      case EnsembleLookup.Result.Found(CachedEnsemble ensemble) -> {
        // The ensemble may have just been resumed. The revocation must precede new credentials.
        if (!cached.equals(Optional.of(ensemble))) {
          revoker.enforce(user, ensemble);
        }
        yield provideSecretIfAclsCanFollow(user, ensemble, finalizerProblem, context);
      }
      case EnsembleLookup.Result.Paused(ConditionValue blocker) when hasLostSecret(user, context) ->
          reportLostSecret(user, blocker, context);
      case EnsembleLookup.Result.Paused _ when isReady(user) && !revoker.isPending(user) ->
          requeueAfter(ResourceRequeueDelays.STEADY_STATE);
      case EnsembleLookup.Result.NotReady _ when shouldKeepStatus(user) ->
          requeueAfter(ResourceRequeueDelays.WHILE_WAITING);

      case EnsembleLookup.Result.NotReady(ConditionValue blocker) -> {
        cached.ifPresent(unformed -> secrets.registerEarly(user, unformed));
        yield reportUnavailable(user, blocker, context);
      }
      case EnsembleLookup.Result.Unavailable cause ->
          reportUnavailable(user, cause.condition(), context);
      case EnsembleLookup.Result.OtherInstallation _ ->
          requeueAfter(ResourceRequeueDelays.STEADY_STATE);
    };
  }

  private UpdateControl<ZookeeperUser> reportUnavailable(
      ZookeeperUser user, ConditionValue blocker, Context<ZookeeperUser> context) {
    return report(user, Optional.empty(), withPendingRevocation(user, blocker), context);
  }

  private ConditionValue withPendingRevocation(ZookeeperUser user, ConditionValue blocker) {
    var prefix =
        revoker.isPending(user)
            ? "the revocation is waiting, and the credentials may still work: "
            : "";
    return blocker.withMessage(prefix + blocker.message());
  }

  private static boolean hasLostSecret(ZookeeperUser user, Context<ZookeeperUser> context) {
    return user.getStatus() != null
        && user.getStatus().identity() != null
        && UserSecretWriter.readOwned(context.getClient(), user).isEmpty();
  }

  /** The status keeps the identity, so that the lost credentials get their grace period. */
  private UpdateControl<ZookeeperUser> reportLostSecret(
      ZookeeperUser user, ConditionValue blocker, Context<ZookeeperUser> context) {
    var status = user.getStatus();
    var condition = OwnedObjectMetadata.withMissingObject("Secret", user, blocker);
    updateStatus(
        user,
        Optional.of(status.identity()),
        Optional.ofNullable(status.notAfter()),
        withPendingRevocation(user, condition),
        context);
    return requeueAfter(ResourceRequeueDelays.STEADY_STATE);
  }

  private static List<Condition> conditionsOf(ZookeeperUser user) {
    return user.getStatus() == null ? null : user.getStatus().conditions();
  }

  private static boolean isReady(ZookeeperUser user) {
    return StatusConditions.isReady(conditionsOf(user), user.getMetadata().getGeneration());
  }

  /**
   * The existing status stays valid after an operator restart until the ensemble has been
   * reconciled.
   */
  private boolean shouldKeepStatus(ZookeeperUser user) {
    return !ensembles.isCached(user, user.getSpec().clusterRef())
        && !revoker.isPending(user)
        && StatusConditions.hasObservedGeneration(
            conditionsOf(user), user.getMetadata().getGeneration());
  }

  private static Optional<ConditionValue> validateSpec(ZookeeperUser user) {
    var spec = user.getSpec();
    if (spec == null || (spec.unreadable() == null && spec.type() == null)) {
      return Optional.of(
          ConditionValue.invalidSpec(
              "spec.type: is required; set it to Certificate, Sasl, or Password for plaintext connections"));
    }
    if (spec.unreadable() == null
        && spec.type() != UserType.SASL
        && (spec.login() != null || spec.passwordSecretName() != null)) {
      return Optional.of(
          ConditionValue.invalidSpec(
              "spec.%s: is only used with spec.type Sasl; remove it, or set spec.type to Sasl"
                  .formatted(spec.login() == null ? "passwordSecretName" : "login")));
    }
    return SpecTypeErrors.toCondition(spec.unreadable());
  }

  /** New credentials that no ACL accepts would lock out the pods that start with them. */
  private UpdateControl<ZookeeperUser> provideSecretIfAclsCanFollow(
      ZookeeperUser user,
      CachedEnsemble ensemble,
      Optional<ConditionValue> finalizerProblem,
      Context<ZookeeperUser> context) {
    var blocker = revoker.superuser().findBlocker(ensemble);
    if (blocker.isPresent() && hasLostSecret(user, context)) {
      return reportLostSecret(user, blocker.get(), context);
    }
    boolean needsNewCredentials =
        blocker.isPresent()
            && (revoker.isPending(user)
                || UserSecretWriter.readOwned(context.getClient(), user).isEmpty());
    return needsNewCredentials
        ? reportUnavailable(user, blocker.get(), context)
        : provideSecret(user, ensemble, finalizerProblem, context);
  }

  private UpdateControl<ZookeeperUser> provideSecret(
      ZookeeperUser user,
      CachedEnsemble ensemble,
      Optional<ConditionValue> finalizerProblem,
      Context<ZookeeperUser> context) {
    var incompatibility = UserTypeCheck.findBlocker(user.getSpec().type(), ensemble);
    if (incompatibility.isPresent()) {
      return report(user, Optional.empty(), incompatibility.get(), context);
    }
    return switch (secrets.provide(user, ensemble)) {
      case UserSecretWriter.Result.Rejected(ConditionValue blocker) ->
          report(user, Optional.empty(), blocker, context);
      case UserSecretWriter.Result.Deferred(var userIdentity, var blocker) -> {
        recordIdentity(user, Optional.of(userIdentity));
        blocker.ifPresent(condition ->
            updateStatus(user, Optional.empty(), Optional.empty(), condition, context));
        yield requeueAfter(ResourceRequeueDelays.SOON);
      }
      case UserSecretWriter.Result.Written(var credentials, var events) -> {
        recordIdentity(user, Optional.of(credentials.userIdentity()));
        statusReporter.events().publish(user, events);
        var ready = credentials.condition();
        var problem = finalizer.onIssued(user, ensemble).or(() -> finalizerProblem);
        yield report(
            user,
            Optional.of(credentials),
            ready.isTrue() ? problem.orElse(ready) : ready,
            context);
      }
    };
  }

  private void recordIdentity(ZookeeperUser user, Optional<UserIdentity> userIdentity) {
    findClusterId(user)
        .ifPresent(cluster -> index.putUser(ResourceID.fromResource(user), cluster, userIdentity));
  }

  private UpdateControl<ZookeeperUser> report(
      ZookeeperUser user,
      Optional<IssuedCredentials> credentials,
      ConditionValue condition,
      Context<ZookeeperUser> context) {
    var identity = credentials.map(IssuedCredentials::userIdentity);
    if (credentials.isEmpty()) {
      // Existing credentials stay valid even if the resource has a problem.
      var stored = previousIdentity(user);
      recordIdentity(user, stored.confirmed());
      identity = stored.claimed().filter(claimed -> !claimed.isRevoked());
    }
    var notAfter =
        credentials.isPresent()
            ? credentials.get().certificateExpiry().map(Instant::toString)
            : identity.map(_ -> user.getStatus()).map(ZookeeperUserStatus::notAfter);
    updateStatus(user, identity.map(UserIdentity::toDisplayString), notAfter, condition, context);
    // No informer watches the user's own password Secret.
    boolean readsSecret = user.getSpec() != null && user.getSpec().passwordSecretName() != null;
    var delay =
        isNewSaslProblem(user, condition)
            ? ResourceRequeueDelays.SOON
            : ResourceRequeueDelays.forCondition(condition);
    return requeueAfter(readsSecret ? Durations.min(delay, PASSWORD_POLL_INTERVAL) : delay);
  }

  /** Members usually get a password within seconds, and no event reports that they have it. */
  private boolean isNewSaslProblem(ZookeeperUser user, ConditionValue condition) {
    if (condition.isTrue() || user.getSpec() == null || user.getSpec().type() != UserType.SASL) {
      return false;
    }
    var now = clock.instant();
    var since =
        new StatusConditions(conditionsOf(user), 0, now)
            .toCondition(StatusConditions.READY, condition)
            .lastTransitionTime();
    return since.compareTo(now.minus(ResourceRequeueDelays.WHILE_WAITING).toString()) > 0
        && since.compareTo(now.plusSeconds(1).toString()) < 0;
  }

  /**
   * Anyone who can write Secrets in the user's namespace can claim a login. That claim counts only
   * if the namespace has access to the ensemble, or had access when the login was issued.
   */
  private UserSecretWriter.StoredIdentity previousIdentity(ZookeeperUser user) {
    boolean wasIssued = user.getStatus() != null && user.getStatus().identity() != null;
    boolean isDenied =
        user.getSpec() != null
            && ensembles.findAccessDenial(user, user.getSpec().clusterRef()).isPresent();
    return isDenied && !wasIssued
        ? UserSecretWriter.StoredIdentity.NONE
        : secrets.findIdentity(user, findClusterId(user).flatMap(ensembles.ensembles()::find));
  }

  /**
   * Updates the status and publishes an event.
   *
   * @param identity the identity in the user's Secret; empty if there is none
   * @param notAfter when the certificate in that Secret expires
   */
  private void updateStatus(
      ZookeeperUser user,
      Optional<String> identity,
      Optional<String> notAfter,
      ConditionValue condition,
      Context<ZookeeperUser> context) {
    var previous = conditionsOf(user);
    long generation = user.getMetadata().getGeneration();
    var builder = new StatusConditions(previous, generation, clock.instant());
    var ready = builder.toCondition(StatusConditions.READY, condition);
    var conditions = Stream.concat(Stream.of(ready), builder.stalled(condition).stream()).toList();
    var secret = identity.map(_ -> OwnedObjectMetadata.name(user));
    var status =
        new ZookeeperUserStatus(
            generation,
            identity.orElse(null),
            secret.orElse(null),
            secret.map(BindingStatus::new).orElse(null),
            conditions,
            notAfter.orElse(null));
    statusReporter.updateStatus(user, new ZookeeperUser(), status, context);
    statusReporter.publishEventIfChanged(user, previous, condition);
  }

  /** Watches the Secrets, so that a deleted or edited Secret is rewritten immediately. */
  @Override
  public List<EventSource<?, ZookeeperUser>> prepareEventSources(
      EventSourceContext<ZookeeperUser> context) {
    return List.of(OwnedObjectMetadata.eventSource(Secret.class, Labels.USER, context));
  }
}
