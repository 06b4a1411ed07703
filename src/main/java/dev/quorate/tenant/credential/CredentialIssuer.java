package dev.quorate.tenant.credential;

import dev.quorate.api.UserType;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.tenant.credential.ClientCertificateIssuer.CaMaterial;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Issues the credentials of a ZookeeperUser and rotates them on request, either to a new password
 * or to a different type. ZooKeeper knows users only through ACLs, so the new login (ACL identity)
 * is added to all ACLs before the Secret switches to it. The previous login stays valid for one
 * day, so that applications have time to restart.
 *
 * @param name the name by which servers identify the user
 * @param passwordGenerator generates a random password
 */
public record CredentialIssuer(String name, Supplier<String> passwordGenerator) {
  public static final String NEXT_PASSWORD_KEY = "next-password";
  private static final Set<String> PASSWORD_KEYS =
      Set.of(ResourceKeys.USERNAME, ResourceKeys.PASSWORD);

  /** Reads the CAs on demand, because only a Secret with a certificate needs them. */
  public interface CaReader {
    CaMaterial read() throws GeneralSecurityException;
  }

  /**
   * The requested credentials.
   *
   * @param rotationId the value of the annotation that requests a rotation; empty if the annotation
   *     is absent
   * @param sasl the login of a Sasl user, which the members already accept
   */
  public record Request(
      UserType type, String rotationId, CaReader cas, Optional<SaslCredentials> sasl) {
    private boolean isPassword() {
      return type == UserType.PASSWORD;
    }
  }

  /**
   * The current data and annotations of the user's Secret.
   *
   * @param annotations the annotations, from which the logins of other users have been removed
   */
  public record CurrentSecret(Map<String, String> data, Map<String, String> annotations) {
    /** Returns the identity that the Secret describes; empty if it never had credentials. */
    public Optional<UserIdentity> findIdentity(String name, Instant now) {
      var history =
          LoginHistory.fromSecret(name, data, annotations, now)
              .or(() -> LoginHistory.ofLostCredentials(annotations, now));
      if (history.isPresent()) {
        var next = pendingPassword().map(text -> UserIdentity.passwordLogin(name, text));
        return Optional.of(history.get().withoutExpired(now).toIdentity(name, next, now));
      }
      // A revocation clears the credentials, and leaves a suffix for the next certificate subject.
      boolean isRevoked =
          !LoginHistory.subjectSuffix(annotations).isEmpty()
              && !data.containsKey(SaslCredentials.JAAS_KEY);
      return isRevoked ? Optional.of(UserIdentity.revoked(name)) : Optional.empty();
    }

    private Optional<String> pendingPassword() {
      return SecretData.decode(data, NEXT_PASSWORD_KEY).filter(text -> !text.isBlank());
    }

    private String completedRotationId() {
      return annotations.getOrDefault(Labels.ROTATE_AT, "");
    }
  }

  /** The login that the Secret will contain. */
  private record DesiredLogin(
      LoginHistory history, Optional<String> password, String completedRotationId) {}

  /**
   * Returns the credentials that the Secret should contain, advancing a rotation if possible.
   *
   * @throws GeneralSecurityException if the CA Secret cannot be parsed
   */
  public IssuedCredentials issue(Request request, CurrentSecret secret, UserAcls acls, Instant now)
      throws GeneralSecurityException {
    var existing = LoginHistory.fromSecret(name, secret.data(), secret.annotations(), now);
    if (existing.isEmpty()) {
      return issueFirst(request, secret, now);
    }
    var history = existing.get().withoutExpired(now);
    boolean isRotationRequested =
        !request.rotationId().isEmpty()
            && !request.rotationId().equals(secret.completedRotationId());
    boolean hasRequestedType =
        request
            .sasl()
            .map(sasl -> sasl.aclLogin().equals(history.current()))
            .orElse(UserIdentity.typeOf(history.current()) == request.type());
    boolean needsRotation =
        !hasRequestedType
            || (request.isPassword()
                && (isRotationRequested || secret.pendingPassword().isPresent()));
    if (needsRotation) {
      return rotate(request, secret, history, acls, now);
    }
    var completedId = isRotationRequested ? request.rotationId() : secret.completedRotationId();
    var desired = new DesiredLogin(history, currentPassword(secret), completedId);
    return toCredentials(desired, request, secret, now);
  }

  private IssuedCredentials issueFirst(Request request, CurrentSecret secret, Instant now)
      throws GeneralSecurityException {
    var password = passwordGenerator.get();
    var history = LoginHistory.start(loginOf(request, secret, password), secret.annotations(), now);
    var first = new DesiredLogin(history, Optional.of(password), request.rotationId());
    return toCredentials(first, request, secret, now);
  }

  private String subjectName(CurrentSecret secret) {
    return UserIdentity.commonName(name, LoginHistory.subjectSuffix(secret.annotations()));
  }

  private String loginOf(Request request, CurrentSecret secret, String password) {
    return switch (request.type()) {
      case CERTIFICATE -> UserIdentity.certificateLogin(subjectName(secret));
      case PASSWORD -> UserIdentity.passwordLogin(name, password);
      case SASL -> request.sasl().orElseThrow().aclLogin();
    };
  }

  private IssuedCredentials rotate(
      Request request, CurrentSecret secret, LoginHistory history, UserAcls acls, Instant now)
      throws GeneralSecurityException {
    var unchanged =
        new DesiredLogin(history, currentPassword(secret), secret.completedRotationId());
    var blocker = acls.findRotationBlocker();
    if (blocker.isPresent()) {
      return toCredentials(unchanged, request, secret, now)
          .withCondition(rotationInProgress(blocker.get()));
    }
    var password = secret.pendingPassword().orElseGet(passwordGenerator);
    var login = loginOf(request, secret, password);
    var logins = new TreeSet<>(history.toIdentity(name, Optional.of(login), now).logins());
    // Save a new password in the Secret before it is added to an ACL. Otherwise the next
    // reconciliation would generate a different one.
    boolean isPersisted = !request.isPassword() || secret.pendingPassword().isPresent();
    if (isPersisted && acls.allContain(logins)) {
      var nextHistory = history.withNewLogin(login, now);
      var rotated = new DesiredLogin(nextHistory, Optional.of(password), request.rotationId());
      return toCredentials(rotated, request, secret, now);
    }
    var waiting = toCredentials(unchanged, request, secret, now);
    var data = new TreeMap<>(waiting.data());
    if (request.isPassword()) {
      data.putAll(SecretData.encode(Map.of(NEXT_PASSWORD_KEY, password)));
    }
    return new IssuedCredentials(
        history.toIdentity(name, Optional.of(login), now),
        data,
        waiting.annotations(),
        waiting.previousValidUntil(),
        rotationInProgress(
            "the credentials are being rotated; the current credentials stay in the Secret until"
                + " the ACLs of all znodes of this user also accept the new ones"));
  }

  private static ConditionValue rotationInProgress(String message) {
    return ConditionValue.ofFalse(Reason.CHANGING_PASSWORD, message);
  }

  private static Optional<String> currentPassword(CurrentSecret secret) {
    return SecretData.decode(secret.data(), ResourceKeys.PASSWORD).map(SecretData::withoutLineEnd);
  }

  private IssuedCredentials toCredentials(
      DesiredLogin desired, Request request, CurrentSecret secret, Instant now)
      throws GeneralSecurityException {
    var history = desired.history();
    var annotations = new TreeMap<>(history.toAnnotations());
    annotations.put(Labels.ROTATE_AT, desired.completedRotationId());
    return new IssuedCredentials(
        history.toIdentity(name, Optional.empty(), now),
        buildSecretData(desired, request, secret, now),
        annotations,
        history.previousValidUntil(),
        IssuedCredentials.READY);
  }

  private SortedMap<String, String> buildSecretData(
      DesiredLogin desired, Request request, CurrentSecret secret, Instant now)
      throws GeneralSecurityException {
    var type = UserIdentity.typeOf(desired.history().current());
    var data = new TreeMap<String, String>();
    // Pods that restart with their old configuration still need the keys of the previous type.
    desired.history().previousTypes().forEach(previous -> data.putAll(entriesOf(previous, secret)));
    data.putAll(
        switch (type) {
          case CERTIFICATE -> certificateEntries(desired, request, secret, now);
          case PASSWORD ->
              SecretData.encode(
                  Map.of(
                      ResourceKeys.USERNAME,
                      name,
                      ResourceKeys.PASSWORD,
                      desired.password().orElseThrow()));
          case SASL ->
              request
                  .sasl()
                  .filter(sasl -> sasl.aclLogin().equals(desired.history().current()))
                  .map(SaslCredentials::toSecretData)
                  .orElseGet(() -> entriesOf(type, secret));
        });
    if (request.sasl().filter(SaslCredentials::needsCertificate).isPresent()) {
      data.putAll(certificateEntries(desired, request, secret, now));
    }
    return data;
  }

  private static Map<String, String> entriesOf(UserType type, CurrentSecret secret) {
    return ClientCertificateIssuer.select(
        secret.data(),
        switch (type) {
          case CERTIFICATE -> ClientCertificateIssuer.SECRET_KEYS;
          case PASSWORD -> PASSWORD_KEYS;
          case SASL -> SaslCredentials.SECRET_KEYS;
        });
  }

  private Map<String, String> certificateEntries(
      DesiredLogin desired, Request request, CurrentSecret secret, Instant now)
      throws GeneralSecurityException {
    boolean isRotationRequested =
        !request.isPassword()
            && !desired.completedRotationId().equals(secret.completedRotationId());
    return new ClientCertificateIssuer(subjectName(secret), passwordGenerator)
        .buildSecretData(secret.data(), isRotationRequested, request.cas().read(), now);
  }
}
