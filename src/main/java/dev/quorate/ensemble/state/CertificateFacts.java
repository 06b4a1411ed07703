package dev.quorate.ensemble.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The properties of an X.509 certificate that the operator needs for its decisions.
 *
 * @param fingerprint identifies the certificate and the intermediate CAs that are presented with it
 * @param issuer who signed the certificate
 * @param dnsNames the host names that the certificate is valid for
 * @param createdAt when the operator created the certificate, if it did
 * @param renewalTime when renewal is due; far in the past if the certificate cannot be parsed
 */
public record CertificateFacts(
    String fingerprint,
    String issuer,
    SortedSet<String> dnsNames,
    Instant createdAt,
    Instant renewalTime,
    Instant expiresAt) {
  public static final CertificateFacts UNREADABLE =
      new CertificateFacts(
          "", "", Collections.emptySortedSet(), Instant.MIN, Instant.MIN, Instant.MIN);

  /** Members need several minutes to load and present a new certificate. */
  private static final Duration MEMBER_RELOAD_TIME = Duration.ofMinutes(5);

  /** An external issuer may wait for manual approval or be briefly unavailable. */
  private static final Duration ISSUER_GRACE_PERIOD = Duration.ofDays(1);

  public CertificateFacts {
    dnsNames = Collections.unmodifiableSortedSet(new TreeSet<>(dnsNames));
  }

  /**
   * Returns a copy for a certificate that an external issuer plans to renew at the given time.
   * Renewal counts as due only after a grace period. The time is ignored if the certificate expires
   * before it, which happens when its CA expires first.
   */
  public CertificateFacts withExternalRenewalTime(Instant time) {
    if (!time.isBefore(expiresAt)) {
      return this;
    }
    var halfRemaining = Duration.between(time, expiresAt).dividedBy(2);
    var overdueAt =
        time.plus(
            halfRemaining.compareTo(ISSUER_GRACE_PERIOD) < 0 ? halfRemaining : ISSUER_GRACE_PERIOD);
    return new CertificateFacts(fingerprint, issuer, dnsNames, createdAt, overdueAt, expiresAt);
  }

  /**
   * Whether members may keep presenting this certificate, because a replacement would still reach
   * them before it expires.
   */
  public boolean isUsableAt(Instant now) {
    return expiresAt.isAfter(now.plus(MEMBER_RELOAD_TIME));
  }

  /** The time until which {@link #isUsableAt} is true. */
  Instant usableUntil() {
    return expiresAt.minus(MEMBER_RELOAD_TIME);
  }

  /**
   * Whether hostname verification accepts this certificate for the host. A wildcard matches one DNS
   * label.
   */
  public boolean matchesHost(String host) {
    int dot = host.indexOf('.');
    return dnsNames.contains(host) || (dot > 0 && dnsNames.contains("*" + host.substring(dot)));
  }
}
