package dev.quorate.tenant.user.plan;

import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.model.Reason;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.sasl.LoginRejectedException;
import dev.quorate.tenant.credential.sasl.LoginUpdate;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.tenant.credential.sasl.SaslUserSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives the members the login of a Sasl user, and rotates its password. A client fails permanently
 * on a member that does not know its password, so the user's Secret gets a password only after all
 * serving members have it. A replaced password stays valid for one day. The rule also readmits a
 * name that the members deny because of an earlier revocation.
 */
record SaslRule(UserFacts facts, EnsembleFacts ensemble, LoginUpdate update) {

  /** Throws if the spec asks for a login that the user cannot have. */
  static SaslRule of(UserFacts facts, EnsembleFacts ensemble) throws LoginRejectedException {
    var spec = SaslUserSpec.of(facts.user(), ensemble.cached().ensemble());
    checkProvidedPassword(facts);
    var login = UserIdentity.saslLogin(spec.aclName());
    boolean hasUnrecordedDenial =
        ensemble.denials().stream()
            .anyMatch(denials -> denials.deniesUnrecorded(login, ensemble.revocations()));
    var update =
        new LoginUpdate(
            facts.user(),
            spec,
            ensemble.cached().ensemble(),
            facts.ownedSecret(),
            facts.providedPassword(),
            ensemble.revocations(),
            hasUnrecordedDenial,
            facts.now());
    return new SaslRule(facts, ensemble, update);
  }

  private static void checkProvidedPassword(UserFacts facts) throws LoginRejectedException {
    var secret = SaslUserSpec.text(facts.user().getSpec().passwordSecretName());
    if (secret.equals(Optional.of(OwnedObjectMetadata.name(facts.user())))) {
      throw LoginRejectedException.invalidSpec(
          "spec.passwordSecretName: the operator writes the Secret with the name of this user; use a Secret with a different name");
    }
    if (secret.isPresent() && facts.providedPassword().isEmpty()) {
      throw LoginRejectedException.invalidCredentials(
          "spec.passwordSecretName: Secret %s does not exist or has no key password; create it in the namespace of this user"
              .formatted(MessageValues.quote(secret.get())));
    }
  }

  /**
   * Returns the writes that the user's entry in the members' Secret needs. That Secret is written
   * first, so that a rotation continues with the same password after a crash.
   */
  List<UserWrite> register(Supplier<String> passwordGenerator) throws LoginRejectedException {
    var logins = ensemble.logins();
    if (logins.isForeign()) {
      throw new LoginRejectedException(
          ConditionValue.ofFalse(
              Reason.WAITING_FOR_CLUSTER,
              "the ZookeeperCluster does not own its Secret for SASL logins; check its conditions"));
    }
    var ended = update.findUnstoredRevocation(logins.byName());
    if (ended.isPresent()) {
      return ensemble.putLogins(ended.stream());
    }
    var login = update.apply(logins.byName(), passwordGenerator);
    var namespace = facts.user().getMetadata().getNamespace();
    boolean isNew = login.revision() == SaslLogins.UNASSIGNED_REVISION;
    if (isNew && update.isTenant() && !logins.hasRoomFor(login, namespace)) {
      throw LoginRejectedException.invalidCredentials(
          ("ZookeeperCluster %s has no space for more SASL passwords of the namespace %s; delete"
                  + " unused users, or wait until replaced passwords have expired")
              .formatted(clusterName(), namespace));
    }
    // The update would have rejected a principal that was not readmitted.
    var writes = new ArrayList<>(update.isPrincipalDenied() ? recordReadmission() : List.of());
    writes.addAll(ensemble.putLogins(Stream.of(login)));
    return writes;
  }

  /** Makes the name of a deleted user usable again, once the members have dropped its passwords. */
  List<UserWrite> readmitName() {
    boolean isDenied =
        ensemble.revocations().departedSaslOwners().containsKey(aclName())
            || (update.hasUnrecordedDenial() && !ensemble.hasKerberos());
    return isDenied && findLoadingDelay().isEmpty() ? recordReadmission() : List.of();
  }

  private List<UserWrite> recordReadmission() {
    var login = UserIdentity.saslLogin(aclName());
    return ensemble.changeRecord(all -> all.readmit(facts.name(), login, facts.now()));
  }

  /**
   * Returns the credentials for the user's Secret. They keep a replaced password while the members
   * do not have the new one.
   *
   * @throws LoginRejectedException if the Secret has no password yet that the members accept
   */
  SaslCredentials credentials() throws LoginRejectedException {
    var delay = findLoadingDelay().or(this::findDenial);
    var waiting = delay.map(cause -> ConditionValue.ofFalse(Reason.WAITING_FOR_CLUSTER, cause));
    if (delay.isEmpty() || isPublished()) {
      return credentials(stored().password(), waiting);
    }
    var published =
        stored().previous().keySet().stream()
            .filter(
                password -> SaslCredentials.isPublished(aclName(), password, facts.secretData()))
            .findFirst()
            .orElseThrow(() -> new LoginRejectedException(waiting.get()));
    var rotating = "the password is being rotated; " + delay.get();
    return credentials(
        Optional.of(published),
        Optional.of(ConditionValue.ofFalse(Reason.CHANGING_PASSWORD, rotating)));
  }

  private SaslCredentials credentials(Optional<String> password, Optional<ConditionValue> waiting) {
    return new SaslCredentials(
        aclName(),
        update.spec().login(),
        password,
        ensemble.cached().acceptsTlsClients(),
        waiting,
        stored().previous().values().stream().max(Instant::compareTo));
  }

  private boolean isPublished() {
    return credentials(stored().password(), Optional.empty()).isPublishedIn(facts.secretData());
  }

  /** Returns why the members cannot accept the user's newest credentials yet. */
  private Optional<String> findLoadingDelay() {
    if (isPublished() && stored().lifecycle().state() != SaslLogin.State.PENDING) {
      return Optional.empty();
    }
    var members = "waiting for the members of ZookeeperCluster " + clusterName();
    if (!ensemble.cached().sasl().isAccepted()) {
      return Optional.of(members + " to finish enabling SASL");
    }
    return stored().password().isPresent() && ensemble.loadedRevision() < stored().revision()
        ? Optional.of(members + " to receive the password")
        : Optional.empty();
  }

  private Optional<String> findDenial() {
    var login = UserIdentity.saslLogin(aclName());
    return ensemble
        .denials()
        .filter(denials -> denials.denies(login))
        .map(_ -> "waiting for the members to accept %s again".formatted(login));
  }

  /** Returns the user's entry, which exists once {@link #register} has nothing left to write. */
  private SaslLogin stored() {
    return ensemble.logins().byName().get(aclName());
  }

  private String aclName() {
    return update.spec().aclName();
  }

  private String clusterName() {
    return ensemble.cached().ensemble().names().qualifiedName();
  }
}
