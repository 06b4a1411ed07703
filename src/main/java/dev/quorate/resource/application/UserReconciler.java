package dev.quorate.resource.application;

import dev.quorate.api.BindingStatus;
import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserStatus;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.Finding;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.resource.Owned;
import dev.quorate.resource.Pace;
import dev.quorate.resource.StatusConditions;
import dev.quorate.resource.Statuses;
import dev.quorate.resource.Unreadable;
import dev.quorate.resource.tree.Identity;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives each user a Secret with all that its application needs to log in. */
@ControllerConfiguration(name = "zookeeperuser", fieldManager = Labels.MANAGER)
final class UserReconciler implements Reconciler<ZookeeperUser> {
  private final EnsembleLookup ensembles;
  private final UserSecrets secrets;
  private final Directory directory;
  private final Statuses statuses;
  private final InstantSource clock;

  UserReconciler(
      EnsembleLookup ensembles,
      UserSecrets secrets,
      Directory directory,
      Statuses statuses,
      InstantSource clock) {
    this.ensembles = ensembles;
    this.secrets = secrets;
    this.directory = directory;
    this.statuses = statuses;
    this.clock = clock;
  }

  @Override
  public UpdateControl<ZookeeperUser> reconcile(
      ZookeeperUser user, Context<ZookeeperUser> context) {
    if (user.isMarkedForDeletion()) {
      return UpdateControl.noUpdate();
    }
    var objection = objection(user);
    if (objection.isPresent()) {
      return tell(user, Optional.empty(), objection.get(), context);
    }
    return switch (ensembles.find(user, user.getSpec().clusterRef())) {
      case EnsembleLookup.Answer.Here(KnownEnsemble ensemble) -> provide(user, ensemble, context);
      case EnsembleLookup.Answer.Paused _ when isReady(user) ->
          UpdateControl.<ZookeeperUser>noUpdate().rescheduleAfter(Pace.AT_REST);
      case EnsembleLookup.Answer.NotHere _ when isLeft(user) ->
          UpdateControl.<ZookeeperUser>noUpdate().rescheduleAfter(Pace.WHILE_WAITING);
      case EnsembleLookup.Answer.Paused(Finding why) -> tell(user, Optional.empty(), why, context);
      case EnsembleLookup.Answer.NotHere(Finding why) -> tell(user, Optional.empty(), why, context);
      case EnsembleLookup.Answer.Denied(Finding why) -> tell(user, Optional.empty(), why, context);
      case EnsembleLookup.Answer.Gone(Finding why) -> tell(user, Optional.empty(), why, context);
      case EnsembleLookup.Answer.Elsewhere _ ->
          UpdateControl.<ZookeeperUser>noUpdate().rescheduleAfter(Pace.AT_REST);
    };
  }

  private static boolean isReady(ZookeeperUser user) {
    return user.getStatus() != null
        && StatusConditions.holds(
            user.getStatus().conditions(), user.getMetadata().getGeneration());
  }

  /** What the last operator has told stays true until this one knows more of the ensemble. */
  private boolean isLeft(ZookeeperUser user) {
    return user.getStatus() != null
        && !ensembles.isKnown(user, user.getSpec().clusterRef())
        && StatusConditions.areAbout(
            user.getStatus().conditions(), user.getMetadata().getGeneration());
  }

  private static Optional<Finding> objection(ZookeeperUser user) {
    var spec = user.getSpec();
    if (spec == null || (spec.unreadable() == null && spec.type() == null)) {
      return Optional.of(
          Finding.invalid("spec.type: is missing; write Certificate, or Password for plaintext"));
    }
    return Unreadable.finding(spec.unreadable());
  }

  private UpdateControl<ZookeeperUser> provide(
      ZookeeperUser user, KnownEnsemble ensemble, Context<ZookeeperUser> context) {
    var refusal = refusal(user, ensemble);
    if (refusal.isPresent()) {
      return tell(user, Optional.empty(), refusal.get(), context);
    }
    return switch (secrets.provide(user, ensemble)) {
      case UserSecrets.Provided.Refused(Finding why) -> tell(user, Optional.empty(), why, context);
      case UserSecrets.Provided.Awaited(Identity identity, Optional<Finding> why) -> {
        identify(user, Optional.of(identity));
        why.ifPresent(finding -> write(user, Optional.empty(), finding, context));
        yield UpdateControl.<ZookeeperUser>noUpdate().rescheduleAfter(Pace.SOON);
      }
      case UserSecrets.Provided.Written(IssuedLogin login, Finding finding) -> {
        identify(user, Optional.of(login.identity()));
        yield tell(user, Optional.of(login), finding, context);
      }
    };
  }

  private void identify(ZookeeperUser user, Optional<Identity> identity) {
    directory.identify(
        ResourceID.fromResource(user),
        EnsembleLookup.id(user, user.getSpec().clusterRef()),
        identity);
  }

  private static Optional<Finding> refusal(ZookeeperUser user, KnownEnsemble known) {
    var ensemble = known.ensemble();
    var cluster = EnsembleLookup.text(EnsembleLookup.id(user, user.getSpec().clusterRef()));
    if (user.getSpec().type() == UserType.PASSWORD) {
      return ensemble.tls().filter(tls -> tls.required()).isPresent()
          ? Optional.of(
              Finding.invalid(
                  "spec.type: ZookeeperCluster %s takes nobody without a certificate; write Certificate"
                      .formatted(cluster)))
          : Optional.empty();
    }
    if (ensemble.tls().isEmpty()) {
      return Optional.of(
          Finding.invalid(
              "spec.type: a certificate needs TLS, which ZookeeperCluster %s does not have; set its spec.tls, or write Password"
                  .formatted(cluster)));
    }
    return known.takesTls()
        ? Optional.empty()
        : Optional.of(
            Finding.bad(
                Reason.WAITING_FOR_CLUSTER,
                "the members of ZookeeperCluster %s are changing to TLS".formatted(cluster)));
  }

  private UpdateControl<ZookeeperUser> tell(
      ZookeeperUser user,
      Optional<IssuedLogin> login,
      Finding finding,
      Context<ZookeeperUser> context) {
    var known = login.map(IssuedLogin::identity).or(() -> previousIdentity(user));
    if (login.isEmpty() && user.getSpec() != null && user.getSpec().clusterRef() != null) {
      // Whoever has logged in so far may go on, whatever is wrong by now.
      identify(user, known);
    }
    write(user, known, finding, context);
    return UpdateControl.<ZookeeperUser>noUpdate().rescheduleAfter(Pace.after(finding));
  }

  /**
   * Anyone who can write Secrets in the user's namespace can claim a login. That claim counts only
   * if the namespace has access to the ensemble, or had access when the login was issued.
   */
  private Optional<Identity> previousIdentity(ZookeeperUser user) {
    boolean wasIssued = user.getStatus() != null && user.getStatus().identity() != null;
    boolean isDenied =
        user.getSpec() != null && ensembles.denial(user, user.getSpec().clusterRef()).isPresent();
    return isDenied && !wasIssued ? Optional.empty() : secrets.known(user);
  }

  /**
   * @param known as whom servers know the user by its Secret; empty when it has none
   */
  private void write(
      ZookeeperUser user,
      Optional<Identity> known,
      Finding finding,
      Context<ZookeeperUser> context) {
    var before = user.getStatus() == null ? null : user.getStatus().conditions();
    var conditions =
        new StatusConditions(before, user.getMetadata().getGeneration(), clock.instant());
    var secret = known.map(_ -> Owned.name(user));
    var status =
        new ZookeeperUserStatus(
            user.getMetadata().getGeneration(),
            known.map(Identity::text).orElse(null),
            secret.orElse(null),
            secret.map(BindingStatus::new).orElse(null),
            Stream.concat(
                    Stream.of(conditions.of(StatusConditions.READY, finding)),
                    conditions.stalled(finding).stream())
                .toList());
    statuses.write(user, new ZookeeperUser(), status, context);
    statuses.tell(user, before, finding);
  }

  /** A Secret that somebody deletes or changes is written again at once. */
  @Override
  public List<EventSource<?, ZookeeperUser>> prepareEventSources(
      EventSourceContext<ZookeeperUser> context) {
    return List.of(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(Secret.class, ZookeeperUser.class)
                .withLabelSelector(Labels.USER)
                .build(),
            context));
  }
}
