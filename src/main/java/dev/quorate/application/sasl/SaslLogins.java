package dev.quorate.application.sasl;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.application.tree.SubtreeOwnership;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.rule.SaslRules;
import dev.quorate.model.Jaas;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.SecretData;
import dev.quorate.runtime.resource.ConditionValue;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Registers the logins of the Sasl users with the members, and rotates their passwords. A client
 * fails permanently on a member that does not know its password, so the user's Secret gets a
 * password only after all serving members have it. A replaced password stays valid for one day.
 *
 * @param memberRevision returns the revision of the logins that the member at an address has
 */
public record SaslLogins(
    KubernetesClient client,
    Function<String, OptionalLong> memberRevision,
    Supplier<String> passwordGenerator,
    InstantSource clock) {

  /**
   * Returns the credentials for the user's Secret.
   *
   * @param published the current data of that Secret
   * @throws SaslUserSpec.RejectedException if the user cannot have a login, or not yet
   */
  public SaslCredentials provide(
      ZookeeperUser user, CachedEnsemble ensemble, Map<String, String> published)
      throws SaslUserSpec.RejectedException {
    var spec = SaslUserSpec.of(user, ensemble.ensemble());
    // A user that changes from the type Password keeps its password, which running pods still use.
    var publishedPassword =
        SecretData.decode(published, ResourceKeys.PASSWORD).map(SecretData::withoutLineEnd);
    var login = register(user, spec, ensemble, publishedPassword);
    boolean isPublished =
        published.containsKey(SaslCredentials.JAAS_KEY)
            && SecretData.decode(published, ResourceKeys.USERNAME)
                .equals(Optional.of(spec.login()));
    // The JAAS file counts, because a user may have edited only the password key.
    boolean isCurrent =
        isPublished
            && credentials(spec, login.password(), ensemble, Optional.empty(), login)
                .toSecretData()
                .get(SaslCredentials.JAAS_KEY)
                .equals(published.get(SaslCredentials.JAAS_KEY));
    var delay = isCurrent ? Optional.<String>empty() : findDelay(login, ensemble);
    if (delay.isEmpty()) {
      return credentials(spec, login.password(), ensemble, Optional.empty(), login);
    }
    var previous =
        login.previous().keySet().stream()
            .filter(password ->
                credentials(spec, Optional.of(password), ensemble, Optional.empty(), login)
                    .toSecretData()
                    .get(SaslCredentials.JAAS_KEY)
                    .equals(published.get(SaslCredentials.JAAS_KEY)))
            .findFirst();
    if (previous.isEmpty()) {
      throw new SaslUserSpec.RejectedException(
          ConditionValue.ofFalse(Reason.WAITING_FOR_CLUSTER, delay.get()));
    }
    return credentials(
        spec,
        previous,
        ensemble,
        Optional.of(
            ConditionValue.ofFalse(
                Reason.CHANGING_PASSWORD, "the password is being rotated; " + delay.get())),
        login);
  }

  private static SaslCredentials credentials(
      SaslUserSpec spec,
      Optional<String> password,
      CachedEnsemble ensemble,
      Optional<ConditionValue> condition,
      SaslLogin login) {
    return new SaslCredentials(
        spec.aclName(),
        spec.login(),
        password,
        ensemble.requiresClientCertificate(),
        condition,
        login.previous().values().stream().max(Instant::compareTo));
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
  private SaslLogin register(
      ZookeeperUser user,
      SaslUserSpec spec,
      CachedEnsemble ensemble,
      Optional<String> publishedPassword)
      throws SaslUserSpec.RejectedException {
    var secret = SaslUsersSecret.read(client, ensemble);
    var owner = EnsembleLookup.format(ResourceID.fromResource(user));
    var existing = Optional.ofNullable(secret.logins().get(spec.aclName()));
    if (existing.filter(login -> !login.owner().equals(owner)).isPresent()) {
      throw new SaslUserSpec.RejectedException(
          ConditionValue.ofFalse(
              Reason.NAME_CONFLICT,
              "spec.login: ZookeeperUser %s already has the identity sasl:%s; use a different login, or share that user"
                  .formatted(existing.get().owner(), spec.aclName())));
    }
    var now = clock.instant();
    var rotationId = OwnedObjectMetadata.annotation(user, Labels.ROTATE_AT);
    var password =
        ensemble.ensemble().auth().kerberos().isPresent()
            ? Optional.<String>empty()
            : Optional.of(choosePassword(user, existing, publishedPassword, rotationId));
    var previous = new TreeMap<>(existing.map(SaslLogin::previous).orElseGet(TreeMap::new));
    existing
        .flatMap(SaslLogin::password)
        .or(() -> publishedPassword)
        .ifPresent(replaced -> previous.put(replaced, now.plus(SubtreeOwnership.GRACE_PERIOD)));
    previous
        .entrySet()
        .removeIf(entry ->
            password.isEmpty()
                || entry.getKey().equals(password.get())
                || !entry.getValue().isAfter(now));
    long revision = secret.nextRevision(now);
    var login =
        new SaslLogin(
            spec.aclName(),
            owner,
            existing
                .filter(old -> old.password().equals(password))
                .map(SaslLogin::revision)
                .orElse(revision),
            rotationId,
            password,
            previous);
    if (!existing.equals(Optional.of(login))) {
      secret.put(login, revision);
    }
    return login;
  }

  private String choosePassword(
      ZookeeperUser user,
      Optional<SaslLogin> existing,
      Optional<String> published,
      String rotationId)
      throws SaslUserSpec.RejectedException {
    var secretName = SaslUserSpec.text(user.getSpec().passwordSecretName());
    if (secretName.isPresent()) {
      return checked(
          readPassword(user, secretName.get()),
          "spec.passwordSecretName: the password in Secret " + secretName.get());
    }
    var current = existing.flatMap(SaslLogin::password);
    var edited =
        published.filter(password ->
            !current.equals(published)
                && existing.filter(login -> login.previous().containsKey(password)).isEmpty());
    if (edited.isPresent()) {
      return checked(edited.get(), "the password in Secret " + OwnedObjectMetadata.name(user));
    }
    boolean isRotationRequested =
        existing
            .filter(login -> !rotationId.isEmpty() && !rotationId.equals(login.rotationId()))
            .isPresent();
    return current.filter(_ -> !isRotationRequested).orElseGet(passwordGenerator);
  }

  private String readPassword(ZookeeperUser user, String secretName)
      throws SaslUserSpec.RejectedException {
    if (secretName.equals(OwnedObjectMetadata.name(user))) {
      throw SaslUserSpec.RejectedException.invalidSpec(
          "spec.passwordSecretName: the operator writes the Secret with the name of this user; use a Secret with a different name");
    }
    return SaslRules.secretName(secretName)
        .map(name ->
            client.secrets().inNamespace(user.getMetadata().getNamespace()).withName(name).get())
        .map(Secret::getData)
        .flatMap(data -> SecretData.decode(data, ResourceKeys.PASSWORD))
        .map(SecretData::withoutLineEnd)
        .orElseThrow(() ->
            invalidCredentials(
                "spec.passwordSecretName: Secret %s does not exist or has no key password; create it in the namespace of this user"
                    .formatted(MessageValues.quote(secretName))));
  }

  private static String checked(String password, String subject)
      throws SaslUserSpec.RejectedException {
    var problem = Jaas.findPasswordProblem(password);
    if (problem.isPresent()) {
      throw invalidCredentials("%s %s; use a different password".formatted(subject, problem.get()));
    }
    return password;
  }

  private static SaslUserSpec.RejectedException invalidCredentials(String message) {
    return new SaslUserSpec.RejectedException(
        ConditionValue.ofFalse(Reason.CREDENTIALS_INVALID, message));
  }

  /**
   * Removes the logins that are no longer in use. Sends no request unless the cached state has one.
   *
   * @param isUnused receives the owner and the name of a login
   */
  public void removeUnused(CachedEnsemble ensemble, BiPredicate<String, String> isUnused) {
    if (ensemble.sasl().loginOwners().entrySet().stream()
        .noneMatch(login -> isUnused.test(login.getValue(), login.getKey()))) {
      return;
    }
    try {
      var secret = SaslUsersSecret.read(client, ensemble);
      var unused =
          secret.logins().values().stream()
              .filter(login -> isUnused.test(login.owner(), login.name()))
              .map(SaslLogin::name)
              .toList();
      if (!unused.isEmpty()) {
        secret.remove(unused, secret.nextRevision(clock.instant()));
      }
    } catch (SaslUserSpec.RejectedException _) {
      // The members do not mount a Secret that the ensemble does not own.
    }
  }
}
