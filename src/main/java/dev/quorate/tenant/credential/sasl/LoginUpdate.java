package dev.quorate.tenant.credential.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.model.Jaas;
import dev.quorate.model.Reason;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.SaslLogin.State;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.GracePeriod;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.Revocations;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Computes the next entry of a Sasl user in the Secret from which the members read the SASL logins.
 * With DIGEST-MD5, it chooses the password, and keeps replaced ones valid for one day. With
 * Kerberos, the entry has no password, and a revoked principal is rejected until the annotation
 * {@code readmit-at} requests its readmission. An entry is PENDING until the members and the user's
 * Secret have its password, then ACTIVE, and RETIRED or REVOKED once the login has ended.
 *
 * @param provided the password from {@code spec.passwordSecretName}
 * @param hasUnrecordedDenial whether the members deny the name, although the record of revocations
 *     does not
 */
public record LoginUpdate(
    ZookeeperUser user,
    SaslUserSpec spec,
    Ensemble ensemble,
    Optional<Secret> userSecret,
    Optional<String> provided,
    Revocations revocations,
    boolean hasUnrecordedDenial,
    Instant now) {
  private static final int MAX_TENANT_PASSWORD_BYTES = 256;

  static String requestId(ZookeeperUser user, String annotation) {
    return SaslLogin.requestId(OwnedObjectMetadata.annotation(user, annotation));
  }

  /** A principal has no password to rotate, so its entry stores the request to readmit it. */
  public static String rotationId(ZookeeperUser user, Ensemble ensemble) {
    boolean isKerberos = ensemble.auth().kerberos().isPresent();
    return requestId(user, isKerberos ? Labels.READMIT_AT : Labels.ROTATE_AT);
  }

  /**
   * Returns a marker that is recorded like a revoked login, together with the user's principals. It
   * shows that the record already has the principals that the current {@code revoke-at} revokes.
   */
  public static String recordMarker(ZookeeperUser user) {
    return "principals:" + SaslLogins.ownerOf(user) + ":" + requestId(user, Labels.REVOKE_AT);
  }

  /** Returns whether the user is outside the ensemble's namespace. */
  public boolean isTenant() {
    return !user.getMetadata().getNamespace().equals(ensemble.names().namespace());
  }

  /** Returns the data of the user's Secret. */
  Map<String, String> published() {
    return userSecret.map(Secret::getData).orElseGet(Map::of);
  }

  /** A user that changes from the type Password keeps its password, which running pods use. */
  private Optional<String> publishedPassword() {
    return SecretData.decode(published(), ResourceKeys.PASSWORD).map(SecretData::withoutLineEnd);
  }

  /**
   * Returns the desired entry.
   *
   * @param logins the current entries, by name
   */
  public SaslLogin apply(Map<String, SaslLogin> logins, Supplier<String> passwordGenerator)
      throws LoginRejectedException {
    var old = findOwnEntry(logins).orElseGet(() -> newEntry(logins));
    var password = Optional.<String>empty();
    if (ensemble.auth().kerberos().isEmpty()) {
      old = isRecreated(old) ? withoutPasswordsOfPredecessor(old) : old;
      password = Optional.of(choosePassword(old, passwordGenerator));
    } else if (isPrincipalRevoked(old) && !isReadmittedAfterRevocation(old)) {
      throw LoginRejectedException.invalidCredentials(
          ("the principal %s is revoked; set spec.login to a principal that ACLs do not call"
                  + " sasl:%s, or change its"
                  + " key, wait until its tickets have expired, restart the members to close its"
                  + " connections, and set the annotation %s to a time after the revocation")
              .formatted(spec.login(), spec.aclName(), Labels.READMIT_AT));
    }
    boolean isUnchanged = old.isValid() && old.password().equals(password);
    return new SaslLogin(
        spec.aclName(),
        old.owner(),
        isUnchanged ? old.revision() : SaslLogins.UNASSIGNED_REVISION,
        rotationId(user, ensemble),
        password,
        password.isEmpty()
            ? Collections.emptySortedMap()
            : stillValidPreviousPasswords(old, password.get()),
        new SaslLogin.Lifecycle(
            user.getMetadata().getUid(),
            isUnchanged ? old.lifecycle().state() : State.PENDING,
            old.lifecycle().revocationId(),
            old.lifecycle().revoked()));
  }

  /**
   * Returns the entry of a revoked principal that has none. {@link #apply} rejects it, but it must
   * be stored, so that a later request to readmit it is recognized as new.
   */
  public Optional<SaslLogin> findUnstoredRevocation(Map<String, SaslLogin> logins) {
    var entry = newEntry(logins);
    return ensemble.auth().kerberos().isPresent()
            && !logins.containsKey(entry.name())
            && isPrincipalRevoked(entry)
        ? Optional.of(entry.withState(State.REVOKED))
        : Optional.empty();
  }

  /** Throws if a different user has the name. Only a non-tenant may take over a retired one. */
  private Optional<SaslLogin> findOwnEntry(Map<String, SaslLogin> logins)
      throws LoginRejectedException {
    var entry = logins.get(spec.aclName());
    boolean isForeign = entry != null && !entry.owner().equals(SaslLogins.ownerOf(user));
    if (isForeign && (isTenant() || entry.lifecycle().state() != State.RETIRED)) {
      throw new LoginRejectedException(
          ConditionValue.ofFalse(
              Reason.NAME_CONFLICT,
              "spec.login: ZookeeperUser %s already has the identity sasl:%s; use a different login, or share that user"
                  .formatted(entry.owner(), spec.aclName())));
    }
    return isForeign ? Optional.empty() : Optional.ofNullable(entry);
  }

  /** Returns a first entry. A revoked principal stays revoked if its entry was lost or renamed. */
  private SaslLogin newEntry(Map<String, SaslLogin> logins) {
    var revocationId = requestId(user, Labels.REVOKE_AT);
    // Without a record or any entry, it is unknown which principal revoke-at was meant for.
    boolean mayBeUnrecorded =
        !revocationId.isEmpty()
            && !revocations.isRevoked(recordMarker(user))
            && logins.values().stream()
                .noneMatch(login -> login.owner().equals(SaslLogins.ownerOf(user)));
    var lastLogin = SecretData.decode(published(), ResourceKeys.USERNAME).orElse("");
    // A revocation removes the JAAS configuration from the user's Secret, but keeps the username.
    boolean isRevoked =
        !published().containsKey(SaslCredentials.JAAS_KEY)
            && (mayBeUnrecorded || lastLogin.equals(spec.login()));
    return new SaslLogin(
        spec.aclName(),
        SaslLogins.ownerOf(user),
        /* revision= */ 0,
        rotationId(user, ensemble),
        Optional.empty(),
        Collections.emptySortedMap(),
        new SaslLogin.Lifecycle(
            /* ownerUid= */ "",
            isRevoked ? State.REVOKED : State.RETIRED,
            revocationId,
            List.of()));
  }

  /**
   * Returns whether the entry belongs to a user that was deleted together with its Secret. After a
   * restore of Kubernetes objects, the Secret exists and has no owner.
   */
  private boolean isRecreated(SaslLogin old) {
    var uid = old.lifecycle().ownerUid();
    return !uid.isEmpty()
        && !uid.equals(user.getMetadata().getUid())
        && (published().isEmpty() || userSecret.orElseThrow().hasOwnerReferenceFor(uid));
  }

  /** Revokes them only if no password is provided, because that may be the same one again. */
  private SaslLogin withoutPasswordsOfPredecessor(SaslLogin old) {
    return provided.isPresent()
        ? old.withState(State.RETIRED)
        : old.revoke(old.lifecycle().revocationId());
  }

  private boolean isPrincipalRevoked(SaslLogin old) {
    return old.lifecycle().state() == State.REVOKED || isPrincipalDenied();
  }

  /** Returns whether the record or the members know the name as a revoked Kerberos principal. */
  public boolean isPrincipalDenied() {
    return revocations.isRevoked(UserIdentity.saslLogin(spec.aclName()))
        || (hasUnrecordedDenial && ensemble.auth().kerberos().isPresent());
  }

  private boolean isRevoked(String password, SaslLogin old) {
    return old.wasRevoked(password)
        || revocations.isPasswordRevoked(spec.aclName(), password)
        || revocations.isPasswordRevoked(
            UserIdentity.nameOf(ResourceID.fromResource(user)), password);
  }

  private boolean isRotationRequested(SaslLogin old) {
    var id = rotationId(user, ensemble);
    return !id.isEmpty() && !id.equals(SaslLogin.requestId(old.rotationId()));
  }

  /** Any new value counts unless both are times, because the annotations may have other text. */
  private boolean isReadmittedAfterRevocation(SaslLogin old) {
    var revokedAt = Timestamps.parse(old.lifecycle().revocationId()).orElse(Instant.MIN);
    var readmittedAt = Timestamps.parse(rotationId(user, ensemble)).orElse(Instant.MAX);
    return isRotationRequested(old) && !readmittedAt.isBefore(revokedAt);
  }

  /**
   * Prefers the provided password, then one that was written into the user's Secret, and then the
   * current one. Generates a password if the current one is lost or has to be rotated.
   */
  private String choosePassword(SaslLogin old, Supplier<String> passwordGenerator)
      throws LoginRejectedException {
    if (provided.isPresent()) {
      var secret = user.getSpec().passwordSecretName().strip();
      return checked(
          provided.get(), old, "spec.passwordSecretName: the password in Secret " + secret);
    }
    var edited =
        publishedPassword()
            .filter(password -> !old.password().equals(Optional.of(password)))
            .filter(password -> !old.previous().containsKey(password) && !isRevoked(password, old));
    if (edited.isPresent()) {
      return checked(edited.get(), old, "the password in Secret " + OwnedObjectMetadata.name(user));
    }
    boolean isLost = old.lifecycle().state() == State.ACTIVE && publishedPassword().isEmpty();
    return old.password()
        .filter(_ -> !isLost && !isRotationRequested(old))
        .orElseGet(passwordGenerator);
  }

  private String checked(String password, SaslLogin old, String subject)
      throws LoginRejectedException {
    var problem = findProblem(password, old);
    if (problem.isPresent()) {
      throw LoginRejectedException.invalidCredentials(
          "%s %s; use a different password".formatted(subject, problem.get()));
    }
    return password;
  }

  private Optional<String> findProblem(String password, SaslLogin old) {
    if (isRevoked(password, old)) {
      return Optional.of("is revoked");
    }
    if (old.password().equals(Optional.of(password))) {
      return Optional.empty();
    }
    return isTenant() && password.getBytes(UTF_8).length > MAX_TENANT_PASSWORD_BYTES
        ? Optional.of("is longer than " + MAX_TENANT_PASSWORD_BYTES + " bytes")
        : Jaas.findPasswordProblem(password);
  }

  private SortedMap<String, Instant> stillValidPreviousPasswords(SaslLogin old, String password) {
    var previous = new TreeMap<>(old.previous());
    old.password()
        .or(() -> publishedPassword().filter(published -> findProblem(published, old).isEmpty()))
        .ifPresent(replaced -> previous.put(replaced, now.plus(GracePeriod.LENGTH)));
    if (old.lifecycle().state() == State.PENDING) {
      // Applications cannot switch before their Secret has the new password. Rounding limits the
      // writes.
      var end = now.truncatedTo(ChronoUnit.HOURS).plus(GracePeriod.LENGTH);
      publishedPassword()
          .filter(published -> previous.getOrDefault(published, end).isBefore(end))
          .ifPresent(published -> previous.put(published, end));
    }
    previous.remove(password);
    previous.values().removeIf(end -> !end.isAfter(now));
    return GracePeriod.limit(previous);
  }
}
