package dev.quorate.ensemble.state;

import dev.quorate.model.MemberId;
import dev.quorate.model.TlsSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The observed TLS state of an ensemble: its certificates, its CAs and the clients that still use
 * plaintext.
 *
 * @param memberCertificate the certificate that members present to each other; empty if there is
 *     none
 * @param serverCertificate the certificate that members present to clients, if it is in a separate
 *     file
 * @param trustedCas names of the CAs that members accept as issuers of member certificates
 * @param cas the signing CAs; empty if there are none, their keys cannot be read, or they are not
 *     those in use
 * @param externalCertificate the client-facing certificate that the user or cert-manager provides
 * @param trustStore whether the trusted CAs are also published to clients as a Java trust store
 * @param writtenAt when the members' certificates were last written
 * @param outdatedMembers the checked members that have not loaded these certificates yet
 * @param sessionsAtRisk the number of sessions on each member that the next change of TLS would
 *     lock out
 */
public record TlsFacts(
    Optional<CertificateFacts> memberCertificate,
    Optional<CertificateFacts> serverCertificate,
    SortedSet<String> trustedCas,
    Optional<CaFacts> cas,
    ExternalCertificate externalCertificate,
    TrustStore trustStore,
    Instant writtenAt,
    SortedSet<MemberId> outdatedMembers,
    SortedMap<MemberId, Probed<Integer>> sessionsAtRisk) {
  /**
   * How long members may take to load new certificates. The kubelet needs up to two minutes to
   * update a mounted Secret.
   */
  private static final Duration RELOAD_TIMEOUT = Duration.ofMinutes(5);

  /** The state of the trust store, which Java clients need if two CAs have the same name. */
  public enum TrustStore {
    UNNEEDED,
    MISSING,
    PRESENT
  }

  /** The state of an ensemble without certificates. */
  public static final TlsFacts NONE =
      new TlsFacts(
          Optional.empty(),
          Optional.empty(),
          Collections.emptySortedSet(),
          Optional.empty(),
          new ExternalCertificate.NotRequested(),
          TrustStore.UNNEEDED,
          Instant.MIN,
          Collections.emptySortedSet(),
          Collections.emptySortedMap());

  public TlsFacts {
    trustedCas = Collections.unmodifiableSortedSet(new TreeSet<>(trustedCas));
    outdatedMembers = Collections.unmodifiableSortedSet(new TreeSet<>(outdatedMembers));
    sessionsAtRisk = Collections.unmodifiableSortedMap(new TreeMap<>(sessionsAtRisk));
  }

  /**
   * When the next step of the CA rotation may be taken. Applications have to be restarted between
   * steps and the operator cannot check that, so they get a grace period.
   *
   * @param desired the TLS settings, in which the user can request an earlier time; it applies to
   *     one step only, because members get a new certificate after each step
   */
  public Optional<Instant> nextCaRotationStepTime(TlsSettings desired) {
    return cas.flatMap(currentCas ->
        memberCertificate
            .map(CertificateFacts::createdAt)
            .map(since -> {
              Instant defaultTime =
                  currentCas.step() == CaFacts.RotationStep.SETTLED
                      ? currentCas.renewalTime()
                      : since.plus(CertificateSwitchSchedule.TRUST_GRACE_PERIOD);
              return desired
                  .renewCasAt()
                  .filter(time -> time.isAfter(since) && time.isBefore(defaultTime))
                  .orElse(defaultTime);
            }));
  }

  /** Whether some members have not loaded their certificates although they should have by now. */
  public boolean isReloadOverdue(Instant now) {
    return !outdatedMembers.isEmpty() && !writtenAt.plus(RELOAD_TIMEOUT).isAfter(now);
  }

  /**
   * Like {@link #serverCertificate}, but with details that only the certificate's Secret and issuer
   * provide: the expiry of the root CA and the renewal time.
   */
  public Optional<CertificateFacts> detailedServerCertificate() {
    return serverCertificate.map(presented ->
        externalCertificate instanceof ExternalCertificate.Usable(var certificate, _)
                && certificate.fingerprint().equals(presented.fingerprint())
            ? certificate
            : presented);
  }

  /** The certificate that clients see; empty if there is none. */
  public Optional<CertificateFacts> clientFacingCertificate() {
    return serverCertificate.or(() -> memberCertificate);
  }
}
