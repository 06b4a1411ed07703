package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.model.spec.Ensemble;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether an external certificate may replace the one that clients see. The planner and the
 * writer of the Secrets both use it, so that no write installs a certificate that the planner has
 * rejected.
 *
 * @param member the certificate that members present to each other
 * @param presented the certificate that members present to clients
 */
public record ExternalCertificateCheck(
    Ensemble ensemble, CertificateFacts member, CertificateFacts presented, Instant now) {

  /** Returns a host that the offered certificate must cover, but does not. */
  public Optional<String> findMissingHost(ExternalCertificate.Usable offered) {
    return CertificateHostNames.findUncoveredHost(
        ensemble, offered.certificate()::matchesHost, presented::matchesHost, isRenewal(offered));
  }

  /** Whether clients see an external certificate that is not about to expire. */
  public boolean isExternalCertificateInUse() {
    return !presented.fingerprint().equals(member.fingerprint()) && presented.isUsableAt(now);
  }

  /** A renewal has a CA that clients already trust, so it is served without a grace period. */
  private boolean isRenewal(ExternalCertificate.Usable offered) {
    return isExternalCertificateInUse() && offered.trust().isEstablished();
  }
}
