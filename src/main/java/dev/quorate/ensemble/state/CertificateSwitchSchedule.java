package dev.quorate.ensemble.state;

import dev.quorate.ensemble.state.ExternalCertificate.ClientTrust;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides when members switch to a new client-facing certificate. Applications load their trusted
 * CAs only at startup, so the switch waits for a grace period after the CA of the new certificate
 * was published to them. A certificate from a CA that they have long trusted is used immediately.
 *
 * @param current the certificate that clients currently see
 * @param next the new certificate
 * @param shortName the name of the client Service
 * @param tlsEnabledAt when the ensemble first got certificates
 */
public record CertificateSwitchSchedule(
    CertificateFacts current, CertificateFacts next, String shortName, Instant tlsEnabledAt) {
  /** Most applications are restarted for other reasons within this period. */
  static final Duration TRUST_GRACE_PERIOD = Duration.ofDays(30);

  /**
   * The issuer of a new ensemble may need some time, and applications are still being set up. A CA
   * that is published within this period gets no grace period.
   */
  private static final Duration INITIAL_SETUP_PERIOD = Duration.ofHours(1);

  /**
   * Returns when members should switch to the new certificate.
   *
   * @param requests the user can request an earlier time; it counts only if it is after the CA was
   *     published to applications
   */
  public Instant switchTime(ClientTrust clientTrust, Ensemble.Requests requests, Instant now) {
    var publishedAt = clientTrust.publishedAt().orElse(now);
    if (publishedAt.isBefore(tlsEnabledAt.plus(INITIAL_SETUP_PERIOD))) {
      return publishedAt;
    }
    var defaultTime = publishedAt.plus(TRUST_GRACE_PERIOD);
    var latestTime = current.isUsableAt(publishedAt) ? current.usableUntil() : defaultTime;

    var switchTime =
        latestTime.isBefore(defaultTime) || !isRestartEnough(clientTrust)
            ? latestTime
            : defaultTime;
    return requests
        .renewCasAt()
        .filter(time -> time.isAfter(publishedAt) && time.isBefore(switchTime))
        .orElse(switchTime);
  }

  /** Clients based on OpenSSL also need the root CA, and any client may use the short host name. */
  public boolean isRestartEnough(ClientTrust clientTrust) {
    return clientTrust.hasRootCa()
        && (!current.matchesHost(shortName) || next.matchesHost(shortName));
  }
}
