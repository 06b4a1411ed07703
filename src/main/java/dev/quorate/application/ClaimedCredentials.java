package dev.quorate.application;

import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.application.revocation.Revocation;
import dev.quorate.application.revocation.Revocations;
import dev.quorate.application.tree.UserIdentity;
import dev.quorate.model.Labels;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.SecretData;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the content of a user's Secret against the record of revocations. A tenant may have edited
 * the Secret, or restored an older one.
 *
 * @param name the name by which servers identify the user
 */
record ClaimedCredentials(
    String name,
    Map<String, String> data,
    Map<String, String> annotations,
    Revocations revocations) {
  private static final List<String> PASSWORD_KEYS =
      List.of(ResourceKeys.PASSWORD, CredentialIssuer.NEXT_PASSWORD_KEY);

  static ClaimedCredentials of(
      ZookeeperUser user, Optional<Secret> secret, Revocations revocations) {
    return new ClaimedCredentials(
        UserIdentity.nameOf(ResourceID.fromResource(user)),
        secret.map(Secret::getData).orElseGet(Map::of),
        secret.map(found -> found.getMetadata().getAnnotations()).orElseGet(Map::of),
        revocations);
  }

  String suffix() {
    return LoginHistory.subjectSuffix(annotations);
  }

  String subject(String suffix) {
    return UserIdentity.certificateLogin(UserIdentity.commonName(name, suffix));
  }

  /**
   * Returns whether the operator wrote these credentials before the revocation. A restore that
   * patches the Secret keeps the newer suffix, but brings back the older login and its time.
   */
  boolean predates(Revocation revocation) {
    var changedAt = LoginHistory.parseChangedAt(annotations);
    boolean isDated =
        suffix().equals(revocation.subjectSuffix())
            ? !login().isEmpty() && changedAt.isAfter(Instant.EPOCH)
            : annotations.containsKey(Labels.PASSWORD_CHANGED_AT);
    return isDated && changedAt.isBefore(Instant.ofEpochMilli(revocation.revokedAt()));
  }

  private String login() {
    return annotations.getOrDefault(Labels.LOGIN, "");
  }

  private String validSuffix() {
    return suffix().isEmpty() || revocations.isRevoked(subject(suffix()))
        ? revocations.of(name).subjectSuffix()
        : suffix();
  }

  /** Returns whether the Secret shows a revocation that the record should have, but does not. */
  boolean isRecordMissing() {
    return !validSuffix().equals(revocations.of(name).subjectSuffix())
        && !revocations.mayOmit(name);
  }

  /** Without the record, any password that the operator has not accepted yet may be revoked. */
  boolean hasRejectedPassword() {
    boolean isFrozen = isRecordMissing() && UserIdentity.typeOf(login()) == UserType.PASSWORD;
    return password(ResourceKeys.PASSWORD)
        .anyMatch(text ->
            revocations.isPasswordRevoked(name, text)
                || (isFrozen && !login().equals(UserIdentity.passwordLogin(name, text))));
  }

  private Stream<String> password(String key) {
    return SecretData.decode(data, key).map(SecretData::withoutLineEnd).stream();
  }

  /** Returns the logins of all passwords and certificates that the Secret contains or names. */
  Stream<String> logins(Instant now) {
    var history = LoginHistory.fromAnnotations(login(), annotations, _ -> true, now);
    return Stream.of(
            PASSWORD_KEYS.stream()
                .flatMap(this::password)
                .map(text -> UserIdentity.passwordLogin(name, text)),
            Stream.of(history.current(), subject(suffix())),
            history.previous().keySet().stream())
        .flatMap(logins -> logins)
        .filter(login -> UserIdentity.isLoginOf(name, login));
  }

  /**
   * Returns the Secret without revoked credentials and without the logins of other users.
   *
   * @param ownsSaslLogin whether the members' Secret confirms a SASL login
   */
  CredentialIssuer.CurrentSecret accepted(Predicate<String> ownsSaslLogin, Instant now) {
    var validData = new TreeMap<>(data);
    if (hasRejectedPassword()) {
      validData.remove(ResourceKeys.PASSWORD);
    }
    if (password(CredentialIssuer.NEXT_PASSWORD_KEY)
        .anyMatch(text -> revocations.isPasswordRevoked(name, text))) {
      validData.remove(CredentialIssuer.NEXT_PASSWORD_KEY);
    }
    if (!validSuffix().equals(suffix())) {
      validData.remove(ResourceKeys.CLIENT_PEM);
    }
    var current = new TreeMap<>(annotations);
    current.put(Labels.SUBJECT_SUFFIX, validSuffix());
    Predicate<String> isOwn =
        login ->
            UserIdentity.isSasl(login)
                ? ownsSaslLogin.test(login)
                : UserIdentity.isLoginOf(name, login);
    return new CredentialIssuer.CurrentSecret(
        validData,
        LoginHistory.withOwnLoginsOnly(
            current, isOwn.and(login -> !revocations.isRevoked(login)), now));
  }

  @Override
  public String toString() {
    return "ClaimedCredentials[" + name + "]";
  }
}
