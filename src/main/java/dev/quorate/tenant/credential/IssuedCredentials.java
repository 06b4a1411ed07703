package dev.quorate.tenant.credential;

import dev.quorate.api.UserType;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The credentials that were computed for a ZookeeperUser, ready to be written to its Secret.
 *
 * @param userIdentity the logins (ACL identities) that the ACLs must accept
 * @param data the credential entries of the Secret
 * @param annotations the annotations of the Secret, from which the next reconciliation reads the
 *     progress of a rotation
 * @param previousValidUntil when the last previous login expires; empty if none is still valid
 * @param condition the Ready condition, which is False while a requested rotation is incomplete
 */
public record IssuedCredentials(
    UserIdentity userIdentity,
    SortedMap<String, String> data,
    SortedMap<String, String> annotations,
    Optional<Instant> previousValidUntil,
    ConditionValue condition) {
  static final ConditionValue READY =
      ConditionValue.ofTrue(
          Reason.USER_READY, "the Secret contains the credentials and the connection details");

  public IssuedCredentials {
    data = Collections.unmodifiableSortedMap(new TreeMap<>(data));
    annotations = Collections.unmodifiableSortedMap(new TreeMap<>(annotations));
  }

  IssuedCredentials withCondition(ConditionValue ready) {
    return new IssuedCredentials(userIdentity, data, annotations, previousValidUntil, ready);
  }

  /** Returns a copy that also reports the rotation of a SASL password, which changes no ACL. */
  public IssuedCredentials withProgressOf(SaslCredentials sasl) {
    var validUntil = previousValidUntil.or(sasl::previousValidUntil);
    var ready = sasl.condition().orElse(condition);
    return new IssuedCredentials(userIdentity, data, annotations, validUntil, ready);
  }

  /**
   * Returns a copy for a user whose ACLs contain a login that its Secret does not list, such as the
   * password of a deleted user with the same name. ACLs keep such a login for one day after the
   * credentials last changed, so {@code previousValidUntil} becomes that time. Nothing changes if
   * the identity is settled, which means that ACLs drop unlisted logins immediately.
   */
  public IssuedCredentials withUnlistedLogin() {
    var unlistedValidUntil =
        Timestamps.parse(annotations.get(Labels.PASSWORD_CHANGED_AT))
            .filter(_ -> !userIdentity.isSettled())
            .map(changedAt -> changedAt.plus(GracePeriod.LENGTH));
    var validUntil = unlistedValidUntil.or(() -> previousValidUntil);
    return new IssuedCredentials(userIdentity, data, annotations, validUntil, condition);
  }

  /** Returns the event that reports the end of a revocation. */
  public ClusterEvent revocationEvent() {
    return ClusterEvent.of(
        Reason.CREDENTIALS_REVOKED,
        "the previous credentials are in no ACL that the operator manages"
            + (UserIdentity.isSasl(userIdentity.currentLogin())
                ? "; members that do not enforce access rules yet keep serving open SASL connections until they restart"
                : ""));
  }

  /** Returns when the client certificate expires; empty if the user logs in with a password. */
  public Optional<Instant> certificateExpiry() {
    return SecretData.decode(data, ResourceKeys.TLS_CERTIFICATE)
        .filter(_ -> UserIdentity.typeOf(userIdentity.currentLogin()) != UserType.PASSWORD)
        .flatMap(CertificateReader::findExpiry);
  }

  /** Returns whether these credentials replace different ones in the given data of a Secret. */
  public boolean replaces(Map<String, String> previousData) {
    var key = isCertificate() ? ResourceKeys.TLS_CERTIFICATE : ResourceKeys.PASSWORD;
    return !previousData.isEmpty() && !Objects.equals(previousData.get(key), data.get(key));
  }

  /** Returns the event that reports these credentials as new. */
  public ClusterEvent rotationEvent(String secretName) {
    var expiry = isCertificate() ? certificateExpiry() : Optional.<Instant>empty();
    var credential = expiry.map(end -> "certificate, which expires at " + end).orElse("password");
    var deadline = previousValidUntil.map(end -> " before " + end.truncatedTo(ChronoUnit.SECONDS));
    return ClusterEvent.of(
        Reason.CREDENTIALS_ROTATED,
        "Secret %s has a new %s; restart the applications that use it%s"
            .formatted(secretName, credential, deadline.orElse("")));
  }

  private boolean isCertificate() {
    return UserIdentity.isCertificate(userIdentity.currentLogin());
  }
}
