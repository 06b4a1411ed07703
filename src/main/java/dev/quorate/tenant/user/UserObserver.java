package dev.quorate.tenant.user;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.validation.rule.SaslRules;
import dev.quorate.model.Reason;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.CaSecrets;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.ClaimedCredentials;
import dev.quorate.tenant.credential.revocation.DepartureCause;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.tenant.credential.sasl.SaslUserSpec;
import dev.quorate.tenant.shared.CascadingDeletionDetector;
import dev.quorate.tenant.shared.SuperuserCheck;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import dev.quorate.tenant.user.plan.DepartureRule;
import dev.quorate.tenant.user.plan.EnsembleFacts;
import dev.quorate.tenant.user.plan.UserFacts;
import dev.quorate.tenant.user.plan.UserSpecCheck;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Reads the {@link UserFacts} of a ZookeeperUser. The user's Secret and the members' SASL Secret
 * always come from the API server, because an older copy could bring back a revoked password.
 *
 * @param memberRevision returns the revision of the SASL logins that the member at an address has
 */
public record UserObserver(
    EnsembleLookup ensembles,
    RevocationStores stores,
    UserZnodeIndex index,
    CaSecretCache cas,
    SuperuserCheck superuser,
    Function<String, OptionalLong> memberRevision,
    InstantSource clock) {

  private static final ConditionValue DELETED =
      ConditionValue.ofFalse(Reason.DELETION_WAITS, "the user is being deleted");

  /** For a user that is deleted or has moved, observes the ensemble that issued its credentials. */
  UserFacts observe(ZookeeperUser user) {
    var now = clock.instant();
    var reference = user.getSpec() == null ? null : user.getSpec().clusterRef();
    var lookup = lookUp(user);
    var previous =
        IssuedFor.of(user)
            .map(IssuedFor::cluster)
            .filter(id -> user.isMarkedForDeletion() || DepartureRule.hasMoved(user, id, lookup));
    if (previous.isEmpty()) {
      return observe(user, reference, lookup, Optional.empty(), now);
    }
    var id = previous.get();
    var cause = new CascadingDeletionDetector(client()).findDepartureCause(user, id, now);
    var left = new ClusterReferenceSpec(id.getName(), id.getNamespace().orElseThrow());
    return observe(user, left, ensembles.find(user, left), Optional.of(cause), now);
  }

  /**
   * A lookup makes the ensemble enforce access rules, which an invalid user must not cause. It can
   * also fail for a wrong reference, which must not hold up a deletion.
   */
  private EnsembleLookup.Result lookUp(ZookeeperUser user) {
    var obstacle =
        user.isMarkedForDeletion() ? Optional.of(DELETED) : UserSpecCheck.findViolation(user);
    return obstacle.isPresent()
        ? new EnsembleLookup.Result.NotReady(obstacle.get())
        : ensembles.find(user, user.getSpec().clusterRef());
  }

  private UserFacts observe(
      ZookeeperUser user,
      ClusterReferenceSpec reference,
      EnsembleLookup.Result lookup,
      Optional<DepartureCause> departure,
      Instant now) {
    var id = ResourceID.fromResource(user);
    var cluster =
        EnsembleLookup.nameOf(reference).isEmpty()
            ? new ResourceID("")
            : EnsembleLookup.clusterId(user, reference);
    boolean isFound = lookup instanceof EnsembleLookup.Result.Found;
    var cached =
        lookup instanceof EnsembleLookup.Result.Found(CachedEnsemble found)
            ? Optional.of(found)
            : ensembles.ensembles().find(cluster);
    boolean isDenied = !isFound && ensembles.findAccessDenial(user, reference).isPresent();
    boolean isLeaving = departure.isPresent() || user.isMarkedForDeletion();
    var secret = readUserSecret(user, isLeaving);
    return new UserFacts(
        user,
        secret,
        isLeaving || isDenied ? Optional.empty() : readProvidedPassword(user),
        index.findUser(id),
        index.subtreesOf(id, cluster),
        departure,
        lookup,
        cached.map(ensemble ->
            isLeaving
                ? observeRecords(user, ensemble)
                : observeEnsemble(user, secret.orElseGet(Secret::new), ensemble, isDenied)),
        isDenied,
        index.resources().isNamespaced(),
        now);
  }

  /** Reads the facts that are needed to revoke a user that no longer exists. */
  UserFacts observeAbsent(ZookeeperUser user, CachedEnsemble cached) {
    var id = ResourceID.fromResource(user);
    return new UserFacts(
        user,
        Optional.empty(),
        Optional.empty(),
        index.findUser(id),
        index.subtreesOf(id, cached.id()),
        Optional.of(DepartureCause.DELIBERATE),
        new EnsembleLookup.Result.Found(cached),
        Optional.of(observeRecords(user, cached)),
        false,
        true,
        clock.instant());
  }

  /** A departure needs no answer from the members, which may be down. */
  private EnsembleFacts observeRecords(ZookeeperUser user, CachedEnsemble cached) {
    var logins = SaslUsersSecret.read(client(), cached).logins();
    return toFacts(user, cached, logins, 0, Optional.empty(), CaSecrets.NONE);
  }

  private EnsembleFacts observeEnsemble(
      ZookeeperUser user, Secret secret, CachedEnsemble cached, boolean isDenied) {
    var claimed = ClaimedCredentials.of(nameOf(user), secret, stores.of(cached).read());
    var logins =
        mayHaveSaslLogin(user, claimed, cached)
            ? SaslUsersSecret.read(client(), cached).logins()
            : SaslLogins.NONE;
    var spec = cached.ensemble();
    if (isDenied || spec.paused() || spec.requests().stopped()) {
      return toFacts(user, cached, logins, 0, Optional.empty(), CaSecrets.NONE);
    }
    boolean awaitsMembers = logins.of(user).anyMatch(login -> isNewPassword(login, claimed));
    boolean needsCas =
        cached.acceptsTlsClients() || claimed.data().containsKey(ResourceKeys.CLIENT_PEM);
    return toFacts(
        user,
        cached,
        logins,
        awaitsMembers ? readLoadedRevision(cached) : 0,
        superuser.findBlocker(cached),
        needsCas ? cas.read(cached) : CaSecrets.NONE);
  }

  private EnsembleFacts toFacts(
      ZookeeperUser user,
      CachedEnsemble cached,
      SaslLogins logins,
      long loadedRevision,
      Optional<ConditionValue> superuserBlocker,
      CaSecrets caSecrets) {
    var store = stores.of(cached);
    var registered = store.findIssued(nameOf(user));
    store.onUserFound();
    return new EnsembleFacts(
        cached,
        store.read(),
        store.secretName(),
        store.denials(),
        registered,
        logins,
        loadedRevision,
        superuserBlocker,
        caSecrets);
  }

  private static boolean mayHaveSaslLogin(
      ZookeeperUser user, ClaimedCredentials claimed, CachedEnsemble cached) {
    return (user.getSpec() != null && user.getSpec().type() == UserType.SASL)
        || cached.sasl().loginOwners().containsValue(SaslLogins.ownerOf(user))
        || claimed.data().containsKey(SaslCredentials.JAAS_KEY)
        || claimed.revocations().contains(claimed.name())
        || !OwnedObjectMetadata.annotation(user, Labels.REVOKE_AT).isEmpty();
  }

  private static boolean isNewPassword(SaslLogin login, ClaimedCredentials claimed) {
    return login.password().isPresent()
        && (login.lifecycle().state() == SaslLogin.State.PENDING
            || !SaslCredentials.isPublished(login.name(), login.password().get(), claimed.data()));
  }

  private long readLoadedRevision(CachedEnsemble cached) {
    return cached.sasl().servingMembers().values().stream()
        .mapToLong(member -> memberRevision.apply(member).orElse(0))
        .min()
        .orElse(0);
  }

  /** A namespaced installation loses its permissions when the user's namespace is deleted. */
  private Optional<Secret> readUserSecret(ZookeeperUser user, boolean isLeaving) {
    try {
      return readSecret(user, OwnedObjectMetadata.name(user));
    } catch (KubernetesClientException e) {
      if (!isLeaving || e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private Optional<String> readProvidedPassword(ZookeeperUser user) {
    return Optional.ofNullable(user.getSpec())
        .flatMap(spec -> SaslUserSpec.text(spec.passwordSecretName()))
        .flatMap(SaslRules::secretName)
        .flatMap(name -> readSecret(user, name))
        .map(Secret::getData)
        .flatMap(data -> SecretData.decode(data, ResourceKeys.PASSWORD))
        .map(SecretData::withoutLineEnd);
  }

  private Optional<Secret> readSecret(ZookeeperUser user, String name) {
    var secrets = client().secrets().inNamespace(user.getMetadata().getNamespace());
    return Optional.ofNullable(secrets.withName(name).get());
  }

  private static String nameOf(ZookeeperUser user) {
    return UserIdentity.nameOf(ResourceID.fromResource(user));
  }

  private KubernetesClient client() {
    return ensembles.client();
  }
}
