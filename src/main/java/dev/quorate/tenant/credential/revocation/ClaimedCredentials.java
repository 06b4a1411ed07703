package dev.quorate.tenant.credential.revocation;

import dev.quorate.api.UserType;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.tenant.credential.CredentialIssuer;
import dev.quorate.tenant.credential.LoginHistory;
import dev.quorate.tenant.credential.UserIdentity;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The credentials that a user's Secret claims, checked against the record of revocations. A tenant
 * may have edited the Secret, or restored an older one, so only what {@link #accepted} returns is
 * trusted.
 *
 * <p>Each revocation generates a new <em>suffix</em> for the user's certificate subject. The record
 * and the Secret of any type of user both store it, so a difference shows that one is outdated.
 *
 * <p>For a restored Secret, this class also corrects the history of logins in the annotations, so
 * that the password that the restore has replaced stays valid for one day.
 *
 * @param name the name by which servers identify the user
 */
public record ClaimedCredentials(
    String name,
    Map<String, String> data,
    Map<String, String> annotations,
    Revocations revocations) {
  private static final List<String> PASSWORD_KEYS =
      List.of(ResourceKeys.PASSWORD, CredentialIssuer.NEXT_PASSWORD_KEY);

  /** The operator can create a Secret a while after it has generated the password. */
  private static final Duration MAX_WRITE_DELAY = Duration.ofMinutes(5);

  /** Reads a Secret, which is empty if the user has none. */
  public static ClaimedCredentials of(String name, Secret secret, Revocations revocations) {
    return new ClaimedCredentials(
        name,
        Objects.requireNonNullElse(secret.getData(), Map.of()),
        Optional.ofNullable(secret.getMetadata())
            .map(ObjectMeta::getAnnotations)
            .orElseGet(Map::of),
        revocations);
  }

  public String suffix() {
    return LoginHistory.subjectSuffix(annotations);
  }

  public String subject(String suffix) {
    return UserIdentity.certificateLogin(UserIdentity.commonName(name, suffix));
  }

  /**
   * Returns whether the operator wrote these credentials before the revocation. A restore that
   * patches the Secret keeps the newer suffix, but brings back the older login and its time.
   */
  public boolean predates(Revocation revocation) {
    var changedAt = LoginHistory.parseChangedAt(annotations);
    // With the same suffix, the time counts only if the Secret also names a login.
    boolean isDated =
        suffix().equals(revocation.subjectSuffix())
            ? !login().isEmpty() && changedAt.isAfter(Instant.EPOCH)
            : annotations.containsKey(Labels.PASSWORD_CHANGED_AT);
    return isDated && changedAt.isBefore(Instant.ofEpochMilli(revocation.revokedAt()));
  }

  private String login() {
    return annotations.getOrDefault(Labels.LOGIN, "");
  }

  /** Returns the Secret's suffix, or the record's if that of the Secret is missing or revoked. */
  private String validSuffix() {
    return suffix().isEmpty() || revocations.isRevoked(subject(suffix()))
        ? revocations.of(name).subjectSuffix()
        : suffix();
  }

  /**
   * Returns a copy that lists the user's last password as replaced, if this Secret is an older copy
   * that does not know it; otherwise empty.
   *
   * @param last the identity that the operator last got from the user's Secret
   */
  public Optional<ClaimedCredentials> afterRestore(UserIdentity last, Instant now) {
    var history = LoginHistory.fromAnnotations(login(), annotations, _ -> true, now);
    var newer = last.currentLogin();
    boolean isKnown = newer.equals(login()) || history.previous().containsKey(newer);
    if (login().isEmpty() || isKnown || !hasValidPassword(last) || predates(revocations.of(name))) {
      return Optional.empty();
    }
    var rotated = new TreeMap<>(annotations);
    rotated.putAll(
        new LoginHistory(newer, now, history.previous(), suffix())
            .withNewLogin(login(), now)
            .toAnnotations());
    return Optional.of(new ClaimedCredentials(name, data, rotated, revocations));
  }

  /**
   * Returns a copy that is dated when the password was restored into the Secret. If the operator
   * was down then, only the ACLs know the replaced password, and they keep it for one day from that
   * date.
   */
  public ClaimedCredentials datedByLastRestore(Secret secret, Instant now) {
    var writes =
        secret.getMetadata().getManagedFields().stream()
            .filter(ClaimedCredentials::isForeignPasswordWrite)
            .map(ManagedFieldsEntry::getTime);
    var changedAt = LoginHistory.parseChangedAt(annotations);
    var dated = new TreeMap<>(annotations);
    Stream.concat(writes, Stream.of(secret.getMetadata().getCreationTimestamp()))
        .flatMap(time -> Timestamps.parse(time).stream())
        .max(Instant::compareTo)
        .filter(time -> time.isAfter(changedAt.plus(MAX_WRITE_DELAY)) && time.isBefore(now))
        .filter(_ -> isPasswordUserThatWasNeverRevoked())
        .ifPresent(time -> dated.put(Labels.PASSWORD_CHANGED_AT, time.toString()));
    return new ClaimedCredentials(name, data, dated, revocations);
  }

  private boolean isPasswordUserThatWasNeverRevoked() {
    return !login().isEmpty()
        && UserIdentity.typeOf(login()) == UserType.PASSWORD
        && suffix().isEmpty()
        && !revocations.contains(name);
  }

  private static boolean isForeignPasswordWrite(ManagedFieldsEntry entry) {
    return !Labels.MANAGER.equals(entry.getManager())
        && entry.getFieldsV1() != null
        && entry.getFieldsV1().getAdditionalProperties().get("f:data") instanceof Map<?, ?> keys
        && keys.containsKey("f:" + ResourceKeys.PASSWORD);
  }

  private boolean hasValidPassword(UserIdentity user) {
    return UserIdentity.typeOf(user.currentLogin()) == UserType.PASSWORD
        && !user.isRevoked()
        && !revocations.isRevoked(user.currentLogin())
        && !revocations.mayOmit(name);
  }

  /** Returns whether the Secret shows a revocation that the record should have, but does not. */
  public boolean isRecordMissing() {
    return !validSuffix().equals(revocations.of(name).subjectSuffix())
        && !revocations.mayOmit(name);
  }

  /**
   * Returns whether the Secret's password is revoked. If the record has lost the user's revocation,
   * every password other than the last accepted one is rejected, because it may be revoked.
   */
  public boolean hasRejectedPassword() {
    boolean rejectsNewPasswords =
        isRecordMissing() && UserIdentity.typeOf(login()) == UserType.PASSWORD;
    return password(ResourceKeys.PASSWORD)
        .anyMatch(text ->
            revocations.isPasswordRevoked(name, text)
                || (rejectsNewPasswords
                    && !login().equals(UserIdentity.passwordLogin(name, text))));
  }

  private Stream<String> password(String key) {
    return SecretData.decode(data, key).map(SecretData::withoutLineEnd).stream();
  }

  /** Returns the logins of all passwords and certificates that the Secret contains or names. */
  public Stream<String> logins(Instant now) {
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
  public CredentialIssuer.CurrentSecret accepted(Predicate<String> ownsSaslLogin, Instant now) {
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
