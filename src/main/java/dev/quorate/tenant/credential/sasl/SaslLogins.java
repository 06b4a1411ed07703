package dev.quorate.tenant.credential.sasl;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.rule.SaslRules;
import dev.quorate.model.Reason;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.SaslLogin.State;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.credential.sasl.SaslUserSpec.RejectedException;
import dev.quorate.tenant.shared.SaslUsersSecret;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Registers the logins of the Sasl users with the members, and rotates their passwords. A client
 * fails permanently on a member that does not know its password, so the user's Secret gets a
 * password only after all serving members have it. A replaced password stays valid for one day.
 * Writes are serialized, because concurrent ones would conflict.
 *
 * @param memberRevision returns the revision of the logins that the member at an address has
 */
public record SaslLogins(
    KubernetesClient client,
    RevocationStores stores,
    Function<String, OptionalLong> memberRevision,
    Supplier<String> passwordGenerator,
    InstantSource clock) {

  /**
   * Returns the credentials for the user's Secret.
   *
   * @param userSecret the current state of that Secret
   * @throws RejectedException if the user cannot have a login, or not yet
   */
  public SaslCredentials provide(
      ZookeeperUser user, CachedEnsemble ensemble, PublishedSecret userSecret)
      throws RejectedException {
    var update = newUpdate(user, ensemble, userSecret);
    var login = register(update, ensemble);
    BiFunction<Optional<String>, Optional<ConditionValue>, SaslCredentials> credentials =
        (password, condition) ->
            new SaslCredentials(
                update.spec().aclName(),
                update.spec().login(),
                password,
                ensemble.acceptsTlsClients(),
                condition,
                login.previous().values().stream().max(Instant::compareTo));
    // The JAAS file counts, because a user may have edited only the password key.
    Predicate<Optional<String>> isPublished =
        password ->
            credentials
                .apply(password, Optional.empty())
                .toSecretData()
                .get(SaslCredentials.JAAS_KEY)
                .equals(update.published().get(SaslCredentials.JAAS_KEY));
    boolean isCurrent = isPublished.test(login.password());
    boolean isPending = login.lifecycle().state() == State.PENDING;
    var loading = isCurrent && !isPending ? Optional.<String>empty() : findDelay(login, ensemble);
    var delay = loading.or(() -> readmit(update, ensemble));
    if (delay.isEmpty()) {
      if (isCurrent && isPending) {
        change(ensemble, login::equals, pending -> pending.withState(State.ACTIVE));
      }
      return credentials.apply(login.password(), Optional.empty());
    }
    var waiting = ConditionValue.ofFalse(Reason.WAITING_FOR_CLUSTER, delay.get());
    if (isCurrent) {
      return credentials.apply(login.password(), Optional.of(waiting));
    }
    return credentials.apply(
        login.previous().keySet().stream()
            .map(Optional::of)
            .filter(isPublished)
            .findFirst()
            .orElseThrow(() -> new RejectedException(waiting)),
        Optional.of(
            ConditionValue.ofFalse(
                Reason.CHANGING_PASSWORD, "the password is being rotated; " + delay.get())));
  }

  /** Gives the members the user's login, without waiting for them. */
  public void register(ZookeeperUser user, CachedEnsemble ensemble, PublishedSecret userSecret)
      throws RejectedException {
    register(newUpdate(user, ensemble, userSecret), ensemble);
  }

  private LoginUpdate newUpdate(
      ZookeeperUser user, CachedEnsemble ensemble, PublishedSecret userSecret)
      throws RejectedException {
    var spec = SaslUserSpec.of(user, ensemble.ensemble());
    var secretName = SaslUserSpec.text(user.getSpec().passwordSecretName());
    var provided =
        secretName.isEmpty() ? secretName : Optional.of(readPassword(user, secretName.get()));
    var store = stores.of(ensemble);
    var revocations = store.read();
    var login = UserIdentity.saslLogin(spec.aclName());
    boolean isUnrecorded =
        store.denials().filter(denials -> denials.deniesUnrecorded(login, revocations)).isPresent();
    return new LoginUpdate(
        user,
        spec,
        ensemble.ensemble(),
        userSecret,
        provided,
        revocations,
        isUnrecorded,
        clock.instant());
  }

  /**
   * Makes the name of a deleted user usable again. The members have dropped that user's passwords
   * by now.
   *
   * @return why the user has to wait
   */
  private Optional<String> readmit(LoginUpdate update, CachedEnsemble ensemble) {
    var name = update.spec().aclName();
    if (update.revocations().departedSaslOwners().containsKey(name)
        || (update.hasUnrecordedDenial() && ensemble.ensemble().auth().kerberos().isEmpty())) {
      recordReadmission(update, ensemble);
    }
    var login = UserIdentity.saslLogin(name);
    return stores
        .of(ensemble)
        .denials()
        .filter(denials -> denials.denies(login))
        .map(_ -> "waiting for the members to accept %s again".formatted(login));
  }

  private void recordReadmission(LoginUpdate update, CachedEnsemble ensemble) {
    var owner = UserIdentity.nameOf(ResourceID.fromResource(update.user()));
    var login = UserIdentity.saslLogin(update.spec().aclName());
    stores.of(ensemble).update(all -> all.readmit(owner, login, update.now()));
  }

  private Optional<String> findDelay(SaslLogin login, CachedEnsemble ensemble) {
    var cluster = ensemble.ensemble().names().qualifiedName();
    if (!ensemble.sasl().isAccepted()) {
      return Optional.of(
          "waiting for the members of ZookeeperCluster %s to finish enabling SASL"
              .formatted(cluster));
    }
    var members = ensemble.sasl().servingMembers().values();
    boolean isLoaded =
        login.password().isEmpty()
            || (!members.isEmpty()
                && members.stream()
                    .allMatch(
                        member -> memberRevision.apply(member).orElse(0) >= login.revision()));
    return isLoaded
        ? Optional.empty()
        : Optional.of(
            "waiting for the members of ZookeeperCluster %s to receive the password"
                .formatted(cluster));
  }

  /**
   * The members' Secret is written first, so that a rotation continues with the same password after
   * a crash.
   */
  private synchronized SaslLogin register(LoginUpdate update, CachedEnsemble ensemble)
      throws RejectedException {
    var secret = SaslUsersSecret.read(client, ensemble);
    long revision = secret.nextRevision(update.now());
    update
        .findUnstoredRevocation(secret.logins())
        .ifPresent(ended -> secret.put(List.of(ended), revision));
    var login = update.apply(secret.logins(), revision, passwordGenerator);
    var namespace = update.user().getMetadata().getNamespace();
    if (login.revision() == revision && update.isTenant() && !secret.hasRoomFor(login, namespace)) {
      throw RejectedException.invalidCredentials(
          ("ZookeeperCluster %s has no space for more SASL passwords of the namespace %s; delete"
                  + " unused users, or wait until replaced passwords have expired")
              .formatted(ensemble.ensemble().names().qualifiedName(), namespace));
    }
    if (update.isPrincipalDenied()) {
      // The update would have rejected a principal that was not readmitted.
      recordReadmission(update, ensemble);
    }
    secret.put(List.of(login), revision);
    return login;
  }

  private String readPassword(ZookeeperUser user, String secretName) throws RejectedException {
    if (secretName.equals(OwnedObjectMetadata.name(user))) {
      throw RejectedException.invalidSpec(
          "spec.passwordSecretName: the operator writes the Secret with the name of this user; use a Secret with a different name");
    }
    return SaslRules.secretName(secretName)
        .map(name ->
            client.secrets().inNamespace(user.getMetadata().getNamespace()).withName(name).get())
        .map(Secret::getData)
        .flatMap(data -> SecretData.decode(data, ResourceKeys.PASSWORD))
        .map(SecretData::withoutLineEnd)
        .orElseThrow(() ->
            RejectedException.invalidCredentials(
                "spec.passwordSecretName: Secret %s does not exist or has no key password; create it in the namespace of this user"
                    .formatted(MessageValues.quote(secretName))));
  }

  /**
   * Returns a test for the SASL logins, as {@code sasl:name}, that the user has according to the
   * members' Secret. It reads that Secret when it is first used.
   */
  public Predicate<String> loginsOf(ZookeeperUser user, CachedEnsemble ensemble) {
    var logins = new AtomicReference<List<String>>();
    return candidate -> {
      if (logins.get() == null) {
        logins.set(
            entriesOf(user, ensemble)
                .filter(SaslLogin::isValid)
                .map(login -> UserIdentity.saslLogin(login.name()))
                .toList());
      }
      return logins.get().contains(candidate);
    };
  }

  /** Returns the user's entries in the members' Secret. */
  public Stream<SaslLogin> entriesOf(ZookeeperUser user, CachedEnsemble ensemble) {
    return SaslUsersSecret.find(client, ensemble).stream()
        .flatMap(secret -> secret.logins().values().stream())
        .filter(ownedBy(user));
  }

  private static Predicate<SaslLogin> ownedBy(ZookeeperUser user) {
    return login -> login.owner().equals(LoginUpdate.ownerOf(user));
  }

  /** Ends all logins of the user, once for each value of its annotation {@code revoke-at}. */
  public void revoke(ZookeeperUser user, CachedEnsemble ensemble) {
    var id = LoginUpdate.requestId(user, Labels.REVOKE_AT);
    Predicate<SaslLogin> isDue = login -> !login.lifecycle().revocationId().equals(id);
    change(ensemble, ownedBy(user).and(isDue), login -> end(login.revoke(id), user, ensemble));
  }

  /** Only a readmission that is requested later may make a revoked principal usable again. */
  private static SaslLogin end(SaslLogin login, ZookeeperUser user, CachedEnsemble ensemble) {
    var rotationId = LoginUpdate.rotationId(user, ensemble.ensemble());
    return login.withState(State.REVOKED).withRotationId(rotationId);
  }

  /**
   * Returns the user's revoked passwords and principals, as logins for the record of revocations.
   *
   * @param isRequested whether to include those that {@link #revoke} is about to end
   */
  public List<String> findRevoked(
      ZookeeperUser user, CachedEnsemble ensemble, boolean isRequested) {
    var id = LoginUpdate.requestId(user, Labels.REVOKE_AT);
    boolean isKerberos = ensemble.ensemble().auth().kerberos().isPresent();
    return entriesOf(user, ensemble)
        .map(login ->
            isRequested && !login.lifecycle().revocationId().equals(id) ? login.revoke(id) : login)
        .flatMap(login ->
            isKerberos && login.lifecycle().state() == State.REVOKED
                ? Stream.of(UserIdentity.saslLogin(login.name()), LoginUpdate.recordMarker(user))
                : login.lifecycle().revoked().stream()
                    .map(digest -> Revocations.saslPassword(login.name(), digest)))
        .toList();
  }

  /** Ends the user's logins with revoked credentials, which an older Secret can bring back. */
  public void endRevoked(ZookeeperUser user, CachedEnsemble ensemble, Revocations revocations) {
    Predicate<SaslLogin> isRevoked =
        login ->
            revocations.isRevoked(UserIdentity.saslLogin(login.name()))
                || Stream.concat(login.password().stream(), login.previous().keySet().stream())
                    .anyMatch(password -> revocations.isPasswordRevoked(login.name(), password));
    Predicate<SaslLogin> isDue = login -> login.lifecycle().state() != State.REVOKED;
    change(ensemble, ownedBy(user).and(isRevoked).and(isDue), login -> end(login, user, ensemble));
  }

  /**
   * Ends the logins that the user no longer uses. Sends no request unless the cached state has one.
   *
   * @param isUsed receives the name of a login
   */
  public void retireUnused(ZookeeperUser user, CachedEnsemble ensemble, Predicate<String> isUsed) {
    BiPredicate<String, String> isUnused =
        (name, owner) -> owner.equals(LoginUpdate.ownerOf(user)) && !isUsed.test(name);
    if (ensemble.sasl().loginOwners().entrySet().stream()
        .anyMatch(login -> isUnused.test(login.getKey(), login.getValue()))) {
      change(
          ensemble,
          login -> login.isValid() && isUnused.test(login.name(), login.owner()),
          login -> login.withState(State.RETIRED));
    }
  }

  private synchronized void change(
      CachedEnsemble ensemble, Predicate<SaslLogin> filter, UnaryOperator<SaslLogin> change) {
    SaslUsersSecret.find(client, ensemble)
        .ifPresent(secret ->
            secret.put(
                secret.logins().values().stream().filter(filter).map(change).toList(),
                secret.nextRevision(clock.instant())));
  }

  /**
   * Removes the logins of deleted users. Sends no request unless the cached state has one.
   *
   * @param isDeleted receives the owner of a login
   */
  public void removeDeleted(CachedEnsemble ensemble, Predicate<String> isDeleted) {
    if (ensemble.sasl().loginOwners().values().stream().anyMatch(isDeleted)) {
      remove(ensemble, isDeleted);
    }
  }

  /** Removes the logins of a user that has left the ensemble. */
  public void remove(ZookeeperUser user, CachedEnsemble ensemble) {
    remove(ensemble, LoginUpdate.ownerOf(user)::equals);
  }

  private synchronized void remove(CachedEnsemble ensemble, Predicate<String> isDeleted) {
    SaslUsersSecret.find(client, ensemble)
        .ifPresent(secret -> {
          var names =
              secret.logins().values().stream()
                  .filter(login -> isDeleted.test(login.owner()))
                  .map(SaslLogin::name)
                  .toList();
          if (!names.isEmpty()) {
            secret.remove(names, secret.nextRevision(clock.instant()));
          }
        });
  }
}
