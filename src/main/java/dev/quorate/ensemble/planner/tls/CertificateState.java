package dev.quorate.ensemble.planner.tls;

import dev.quorate.ensemble.desired.CertManagerCertificate;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.plan.ExternalCertificateCheck;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.CertificateSwitchSchedule;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.CertificateSource;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Optional;

/**
 * Determines whether the TLS Secrets that members need exist and are current, and which certificate
 * is served to clients. The planner uses this to decide when certificates are issued or replaced.
 */
public record CertificateState(PlanInput input) {

  /**
   * Whether a certificate or Secret is missing or outdated, and the operator is able to issue it.
   */
  public boolean shouldIssue() {
    if (!areNeeded()) {
      return false;
    }
    if (!secretExists(names().caSecret())) {
      return mayCreateCas();
    }
    boolean isClientSecretCurrent =
        ensemble().tls().isEmpty()
            || (secretExists(names().clientTlsSecret()) && tls().clientSecret().isCurrent());
    return !(areCurrent() && isClientSecretCurrent) && maySign();
  }

  /** Applications would not trust new CAs. Members do, as soon as they have loaded them. */
  private boolean mayCreateCas() {
    boolean anySigned =
        secretExists(names().tlsSecret()) || secretExists(names().clientTlsSecret());
    return concernOnlyMembers()
        || (!anySigned && input.state().pods().noneMatch(pod -> pod.clientTls().hasPort()));
  }

  /** Whether this plan gives running members CAs that they do not trust yet. */
  boolean replacesCasInUse() {
    return !secretExists(names().caSecret())
        && shouldIssue()
        && input.state().pods().anyMatch(pod -> pod.tls().usesTls());
  }

  boolean concernOnlyMembers() {
    return ensemble().tls().isEmpty() && !input.state().servesTlsClients();
  }

  /**
   * An attempt with unusable CAs would fail, and abort the plan although members can still start.
   */
  private boolean maySign() {
    return tls().cas().isPresent() || tls().memberCertificate().isEmpty();
  }

  /**
   * Whether a CA rotation advances. The new CA is first trusted everywhere, then signs
   * certificates, and only then is the old CA removed. Members are probed to confirm each step, so
   * all of them must be up. Client applications cannot be probed and get a grace period instead.
   */
  public boolean isCaRotationStepDue() {
    boolean isFirstStep = tls().cas().stream().anyMatch(cas -> cas.step() == RotationStep.SETTLED);
    var dueAt = tls().nextCaRotationStepTime(ensemble()).orElse(Instant.MAX);
    return (ensemble().tls().isPresent() || (areNeeded() && concernOnlyMembers()))
        && (isFirstStep || tls().outdatedMembers().isEmpty())
        && input.state().isFullyHealthy()
        && areCurrent()
        && !dueAt.isAfter(now());
  }

  /** Whether pods mount the members' Secret, or soon will. */
  public boolean areNeeded() {
    return input.topology().tls().usesTls()
        || input.topology().security().has(Security.Flag.AWAITS_RESTART_FOR_TLS);
  }

  boolean areCurrent() {
    return tls()
        .memberCertificate()
        .filter(member -> input.state().now().isBefore(member.renewalTime()))
        .filter(member ->
            member
                .dnsNames()
                .equals(CertificateHostNames.forMembers(ensemble(), member.dnsNames())))
        .filter(this::isSignedByCurrentCa)
        .filter(member ->
            tls().cas().stream().allMatch(cas -> cas.hasIntendedLifetime(member, ensemble())))
        .filter(this::isServerCurrent)
        .isPresent();
  }

  /** Also true while no CA is available, because members then keep their current certificate. */
  private boolean isSignedByCurrentCa(CertificateFacts member) {
    return tls()
        .cas()
        .filter(a ->
            !a.signingCa().equals(member.issuer()) || !a.trustedCas().equals(tls().trustedCas()))
        .isEmpty();
  }

  private boolean isServerCurrent(CertificateFacts member) {
    if (tls().serverCertificate().isEmpty()) {
      return source().isEmpty();
    }
    if (source().isEmpty() && ensemble().tls().isPresent()) {
      return isServedToClients(member);
    }
    return findUsableCertificate().stream().allMatch(offered -> offered.trust().allCasPublished())
        && isServedToClients(selectServerCertificate(member));
  }

  /**
   * Returns the best available certificate: the provided one once it is due, else the current one
   * while it lasts, else the member certificate.
   */
  private CertificateFacts selectServerCertificate(CertificateFacts member) {
    return findUsableCertificate()
        .filter(offered -> !activationTime(offered).isAfter(now()))
        .map(ExternalCertificate.Usable::certificate)
        .or(() -> tls().serverCertificate().filter(server -> server.isUsableAt(now())))
        .orElse(member);
  }

  /**
   * Whether clients are served the operator's own certificate although the spec requests another
   * one.
   */
  boolean usesFallbackCertificate() {
    return !externalCertificateCheck().isExternalCertificateInUse();
  }

  boolean isServedToClients(CertificateFacts offered) {
    return tls()
        .serverCertificate()
        .filter(server -> server.fingerprint().equals(offered.fingerprint()))
        .isPresent();
  }

  /** Returns the time from which the provided certificate is served to clients. */
  Instant activationTime(ExternalCertificate.Usable offered) {
    return schedule(offered).switchTime(offered.trust(), ensemble().requests(), now());
  }

  CertificateSwitchSchedule schedule(ExternalCertificate.Usable offered) {
    return new CertificateSwitchSchedule(
        tls().clientFacingCertificate().orElse(offered.certificate()),
        offered.certificate(),
        names().clientService(),
        tls()
            .cas()
            .map(cas -> cas.isForMembersOnly() ? now() : cas.createdAt())
            .orElse(Instant.MIN));
  }

  ResourceNames names() {
    return ensemble().names();
  }

  Instant now() {
    return input.state().now();
  }

  /**
   * Returns the externally provided certificate, if clients would accept it for the members' host
   * names.
   */
  Optional<ExternalCertificate.Usable> findUsableCertificate() {
    return tls().externalCertificate() instanceof ExternalCertificate.Usable offered
        ? Optional.of(offered).filter(o -> findMissingHost(o).isEmpty())
        : Optional.empty();
  }

  Optional<String> findMissingHost(ExternalCertificate.Usable offered) {
    return externalCertificateCheck().findMissingHost(offered);
  }

  private ExternalCertificateCheck externalCertificateCheck() {
    return new ExternalCertificateCheck(
        ensemble(),
        tls().memberCertificate().orElse(CertificateFacts.UNREADABLE),
        tls().clientFacingCertificate().orElse(CertificateFacts.UNREADABLE),
        now());
  }

  /**
   * Returns the cert-manager Certificate to apply; empty if cert-manager is not used or not
   * available.
   */
  public Optional<HasMetadata> certManagerRequest() {
    return source()
        .flatMap(CertificateSource::issuer)
        .filter(_ -> !(tls().externalCertificate() instanceof ExternalCertificate.Unavailable))
        .map(issuer -> CertManagerCertificate.of(ensemble(), issuer));
  }

  Optional<CertificateSource> source() {
    return ensemble().tls().flatMap(TlsSettings::certificate);
  }

  boolean secretExists(String secret) {
    return input.state().findObject("Secret", secret).isPresent();
  }

  TlsFacts tls() {
    return input.state().tls();
  }

  private Ensemble ensemble() {
    return input.ensemble();
  }
}
