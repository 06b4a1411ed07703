package dev.quorate.ensemble.state;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
 * @param clientSecret the state of the Secret for applications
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
    ClientSecret clientSecret,
    Instant writtenAt,
    SortedSet<MemberId> outdatedMembers,
    SortedMap<MemberId, Probed<Integer>> sessionsAtRisk) {
  /**
   * How long members may take to load new certificates. The kubelet needs up to two minutes to
   * update a mounted Secret.
   */
  private static final Duration RELOAD_TIMEOUT = Duration.ofMinutes(5);

  /**
   * The state of the Secret for applications.
   *
   * @param isCurrent whether it has the CAs that the members' Secret records, in all formats
   * @param requiresTrustStore whether Java clients must read its trust store instead of the PEM
   *     file, because two CAs share a name
   */
  public record ClientSecret(boolean isCurrent, boolean requiresTrustStore) {}

  /** The sessions at risk on a member that has only just been asked to count them. */
  public static final Probed<Integer> NOT_COUNTED_YET =
      Probed.unknown("the member has not logged its session count yet, which can take two minutes");

  /** The state of an ensemble without certificates. */
  public static final TlsFacts NONE =
      new TlsFacts(
          Optional.empty(),
          Optional.empty(),
          Collections.emptySortedSet(),
          Optional.empty(),
          new ExternalCertificate.NotRequested(),
          new ClientSecret(true, false),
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
   * steps and the operator cannot check that, so they get a grace period. Without {@code spec.tls},
   * only backup pods need time to load the certificates. The user can request an earlier time.
   */
  public Optional<Instant> nextCaRotationStepTime(Ensemble ensemble) {
    return nextCaRotationStepTime(
        ensemble.requests().renewCasAt(),
        ensemble.tls().isPresent() ? CertificateSwitchSchedule.TRUST_GRACE_PERIOD : RELOAD_TIMEOUT);
  }

  /** A request applies to one step only, because members get a new certificate after each step. */
  Optional<Instant> nextCaRotationStepTime(Optional<Instant> requestedAt, Duration gracePeriod) {
    if (cas.isEmpty() || memberCertificate.isEmpty()) {
      return Optional.empty();
    }
    var since = memberCertificate.orElseThrow().createdAt();
    var signing = cas.orElseThrow();
    var defaultTime =
        switch (signing.step()) {
          case SETTLED -> signing.renewalTime();
          case INTRODUCED, REPLACED -> signing.stepPublishedAt().orElse(since).plus(gracePeriod);
          case REMOVED -> Instant.MIN;
        };
    // Certificates record whole seconds, so a fraction would also request the step after this one.
    var requested = requestedAt.orElse(Instant.MAX).truncatedTo(ChronoUnit.SECONDS);
    return Optional.of(
        requested.isAfter(since) && requested.isBefore(defaultTime) ? requested : defaultTime);
  }

  /** Whether some members have not loaded their certificates although they should have by now. */
  public boolean isReloadOverdue(Instant now) {
    return !outdatedMembers.isEmpty() && !writtenAt.plus(RELOAD_TIMEOUT).isAfter(now);
  }

  /** Like {@link #serverCertificate}, but with the renewal time that its issuer has planned. */
  public Optional<CertificateFacts> detailedServerCertificate() {
    return serverCertificate.map(presented ->
        externalCertificate instanceof ExternalCertificate.Usable(var certificate, _)
                && certificate.fingerprint().equals(presented.fingerprint())
            ? certificate
            : presented);
  }

  /** Whether clients see a certificate that the operator has not issued. */
  public boolean presentsExternalCertificate() {
    return !clientFacingCertificate()
        .map(CertificateFacts::fingerprint)
        .equals(memberCertificate.map(CertificateFacts::fingerprint));
  }

  /** The certificate that clients see; empty if there is none. */
  public Optional<CertificateFacts> clientFacingCertificate() {
    return serverCertificate.or(() -> memberCertificate);
  }
}
