package dev.quorate.testing;

import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.state.CaFacts;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.ensemble.state.TlsFacts.ClientSecret;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Builds the {@link TlsFacts} of an ensemble. By default, the ensemble has one CA, which issued the
 * certificates 30 days ago.
 */
public final class TlsFactsBuilder {
  public static final Instant ISSUED_AT = ObservedStates.NOW.minus(Duration.ofDays(30));
  private static final Instant CA_EXPIRY = ISSUED_AT.plus(Duration.ofDays(3650));
  private static final String CURRENT_CA = "CN=present";

  private final SortedSet<String> trustedCas = new TreeSet<>();
  private final SortedSet<MemberId> outdated = new TreeSet<>();
  private final SortedMap<MemberId, Probed<Integer>> sessionsAtRisk = new TreeMap<>();
  private Optional<CaFacts> caFacts = Optional.empty();
  private Optional<CertificateFacts> server = Optional.empty();
  private ExternalCertificate offered = new ExternalCertificate.NotRequested();
  private ClientSecret clientSecret = new ClientSecret(true, false);
  private CertificateFacts member;

  private TlsFactsBuilder(SortedSet<String> hosts) {
    member = certificate("member", hosts, ObservedStates.NOW.plus(Duration.ofDays(213)));
    trustedCas.add(CURRENT_CA);
    caFacts(RotationStep.SETTLED);
  }

  public static TlsFactsBuilder of(Ensemble ensemble) {
    var hosts = CertificateHostNames.all(ensemble);
    var builder = new TlsFactsBuilder(hosts);
    return ensemble.tls().isPresent()
        ? builder
        : builder.member(hosts, CA_EXPIRY.minus(Duration.ofDays(122)));
  }

  /** Returns a certificate that has the given ID as its fingerprint. */
  public static CertificateFacts certificate(String id, SortedSet<String> hosts, Instant renewal) {
    return new CertificateFacts(
        id, CURRENT_CA, hosts, ISSUED_AT, renewal, renewal.plus(Duration.ofDays(122)));
  }

  public TlsFactsBuilder member(SortedSet<String> hosts, Instant renewal) {
    member = certificate("member", hosts, renewal);
    return this;
  }

  /** Sets when the member certificate was issued. */
  public TlsFactsBuilder issuedAt(Instant time) {
    member =
        new CertificateFacts(
            member.fingerprint(),
            member.issuer(),
            member.dnsNames(),
            time,
            member.renewalTime(),
            member.expiresAt());
    return this;
  }

  /**
   * Sets the current step of the CA rotation. The members have already received the CA bundle for
   * that step.
   */
  public TlsFactsBuilder caFacts(RotationStep rotationStep) {
    if (rotationStep == RotationStep.INTRODUCED || rotationStep == RotationStep.REPLACED) {
      trustedCas.add("CN=other");
    }
    caFacts =
        Optional.of(
            new CaFacts(
                CURRENT_CA,
                trustedCas,
                rotationStep,
                Optional.empty(),
                ISSUED_AT,
                false,
                ObservedStates.NOW.plus(Duration.ofDays(2400)),
                CA_EXPIRY));
    return this;
  }

  /**
   * Adds a CA to those that members trust, so that the member Secret and the CA Secret disagree.
   */
  public TlsFactsBuilder alsoTrusts(String ca) {
    trustedCas.add(ca);
    return this;
  }

  public TlsFactsBuilder withoutCaSecret() {
    caFacts = Optional.empty();
    return this;
  }

  public TlsFactsBuilder server(CertificateFacts certificate) {
    server = Optional.of(certificate);
    return this;
  }

  public TlsFactsBuilder offered(ExternalCertificate offer) {
    offered = offer;
    return this;
  }

  public TlsFactsBuilder clientSecret(ClientSecret state) {
    clientSecret = state;
    return this;
  }

  public TlsFactsBuilder outdated(int id) {
    outdated.add(new MemberId(id));
    return this;
  }

  public TlsFactsBuilder sessionsAtRisk(int id, Probed<Integer> sessions) {
    sessionsAtRisk.put(new MemberId(id), sessions);
    return this;
  }

  public TlsFacts build() {
    return new TlsFacts(
        Optional.of(member),
        server,
        trustedCas,
        caFacts,
        offered,
        clientSecret,
        ISSUED_AT,
        outdated,
        sessionsAtRisk);
  }
}
