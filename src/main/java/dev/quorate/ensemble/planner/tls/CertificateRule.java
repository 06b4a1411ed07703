package dev.quorate.ensemble.planner.tls;

import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.CaFacts;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.ServerLine;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports certificate problems that need action by the user. The operator reissues missing or
 * expiring certificates itself, unless CA keys are lost that applications trust.
 */
public final class CertificateRule implements PlanningRule {
  private static final Duration RELOAD_POLL_INTERVAL = Duration.ofSeconds(10);

  @Override
  public RuleResult evaluate(PlanInput input) {
    var tlsClients = TlsClientCheck.findBlocker(input.ensemble(), input.state());
    if (tlsClients.isPresent()) {
      return RuleResult.waitIfBlocked(tlsClients.stream().toList());
    }
    var problems = new ArrayList<>(findProblems(input));
    // These warnings can last for months, so they must not keep the later rules from running.
    checkCaUsable(input).ifPresent(problems::remove);
    problems.removeIf(problem -> problem.reason() == Reason.SPEC_WARNING);
    return RuleResult.reportIfAny(problems);
  }

  /**
   * Returns the problems that every plan reports, whichever rule decides it. Members that are down
   * cannot load certificates, so that check counts only while all are healthy.
   */
  public static List<Blocker> findProblems(PlanInput input) {
    var certificates = new CertificateState(input);
    return Stream.of(
            checkSecretsLost(certificates)
                .or(() -> checkCaSecretLost(certificates))
                .or(() -> checkCaUsable(input)),
            TlsClientCheck.findBlocker(input.ensemble(), input.state()),
            checkProvidedCertificate(certificates),
            checkExpiry(certificates),
            checkLoadedByMembers(certificates).filter(_ -> input.state().isFullyHealthy()))
        .flatMap(Optional::stream)
        .toList();
  }

  /** No requeue is needed, because restoring a Secret triggers a reconciliation. */
  public static Optional<DisruptionBlocker> findDisruptionBlocker(
      PlanInput input, RuleResult.Disrupt disruption) {
    return checkSecretsLost(new CertificateState(input))
        .map(blocker -> new DisruptionBlocker(blocker, Instant.MAX))
        .or(() -> checkNewCasLoaded(input));
  }

  /** After lost CAs were replaced, a new pod cannot connect to members that have the old ones. */
  private static Optional<DisruptionBlocker> checkNewCasLoaded(PlanInput input) {
    var tls = input.state().tls();
    var casCreatedAt = tls.cas().map(CaFacts::createdAt).orElse(Instant.MIN);
    boolean hasOldCas =
        input.state().members().values().stream()
            .filter(member -> tls.outdatedMembers().contains(member.id()))
            .flatMap(member -> member.pod().stream())
            .anyMatch(pod -> pod.createdAt().isBefore(casCreatedAt));
    var certificates = new CertificateState(input);
    return reportIf(
            certificates.replacesCasInUse()
                || (certificates.concernOnlyMembers()
                    && hasOldCas
                    && !tls.isReloadOverdue(input.state().now())),
            Reason.SWITCHING_TLS,
            "waiting until all members have loaded the new CAs from Secret %s, which can take two minutes"
                .formatted(input.names().tlsSecret()))
        .map(blocker ->
            new DisruptionBlocker(blocker, input.state().now().plus(RELOAD_POLL_INTERVAL)));
  }

  private static Optional<Blocker> checkSecretsLost(CertificateState certificates) {
    var names = certificates.names();
    return reportIf(
        cannotBeIssued(certificates) && !certificates.secretExists(names.tlsSecret()),
        Reason.CERTIFICATES_LOST,
        ("the TLS Secrets %s and %s are missing, so no member can start. Restore one of them."
                + " Otherwise, create new CAs, which causes an outage: set spec.stopped to true, delete"
                + " Secret %s after all pods have terminated, and set spec.stopped to false")
            .formatted(names.caSecret(), names.tlsSecret(), names.clientTlsSecret()));
  }

  /** Members keep using their current certificate while it is valid. */
  private static Optional<Blocker> checkCaSecretLost(CertificateState certificates) {
    var names = certificates.names();
    return reportIf(
        cannotBeIssued(certificates),
        Reason.CERTIFICATES_LOST,
        "cannot renew the member certificate in Secret %s because %s"
            .formatted(names.tlsSecret(), describeUnusableCa(certificates.input())));
  }

  /** Warns long before the renewal, while backups may still have the CA Secret. */
  public static RuleResult warnIfCaLost(PlanInput input) {
    return RuleResult.reportIfAny(checkCaUsable(input).stream().toList());
  }

  private static Optional<Blocker> checkCaUsable(PlanInput input) {
    var tls = input.state().tls();
    var certificates = new CertificateState(input);
    return tls.memberCertificate()
        .filter(_ -> tls.cas().isEmpty())
        .filter(_ ->
            input.ensemble().tls().isPresent()
                || (certificates.areNeeded() && !certificates.shouldIssue()))
        .map(member -> Stream.concat(Stream.of(member), tls.serverCertificate().stream()))
        .flatMap(all -> all.map(CertificateFacts::expiresAt).min(Comparator.naturalOrder()))
        .map(expiry ->
            Blocker.of(
                Reason.CERTIFICATE_EXPIRING,
                "a member certificate expires at %s and cannot be renewed, because %s"
                    .formatted(expiry, describeUnusableCa(input))));
  }

  private static String describeUnusableCa(PlanInput input) {
    var secret = input.names().caSecret();
    return "the CA Secret %s %s; %s"
        .formatted(
            secret,
            input.state().findObject("Secret", secret).isEmpty()
                ? "is missing"
                : "is unreadable or does not have the CAs that are in use",
            new CertificateState(input).concernOnlyMembers()
                ? "delete it, and the operator creates new CAs"
                : "restore it from a backup that is newer than the last CA rotation");
  }

  private static boolean cannotBeIssued(CertificateState certificates) {
    return certificates.areNeeded() && !certificates.areCurrent() && !certificates.shouldIssue();
  }

  /** Reports why clients are not served the certificate that the spec requests. */
  private static Optional<Blocker> checkProvidedCertificate(CertificateState certificates) {
    if (certificates.source().isEmpty()) {
      return Optional.empty();
    }
    var secret = certificates.source().orElseThrow().secret();
    return switch (certificates.tls().externalCertificate()) {
      case ExternalCertificate.NotRequested _ -> Optional.empty();
      case ExternalCertificate.Pending(var detail) -> pendingBlocker(certificates, secret, detail);
      case ExternalCertificate.Unavailable(var detail) ->
          pendingBlocker(certificates, secret, detail);
      case ExternalCertificate.Unusable(var detail) -> invalidBlocker(certificates, secret, detail);
      case ExternalCertificate.Usable offered ->
          checkUsableCertificate(certificates, secret, offered);
    };
  }

  private static Optional<Blocker> checkUsableCertificate(
      CertificateState certificates, String secret, ExternalCertificate.Usable offered) {
    var missingHost = certificates.findMissingHost(offered);
    if (missingHost.isPresent()) {
      return certificates.certManagerRequest().isPresent()
          ? pendingBlocker(
              certificates,
              secret,
              "waiting for cert-manager to reissue the certificate with the new host names")
          : invalidBlocker(
              certificates,
              secret,
              "the certificate is not valid for %s; reissue it with that subject alternative name (SAN)"
                  .formatted(missingHost.get()));
    }
    return checkNewCa(certificates, secret, offered)
        .or(() -> checkRootCa(secret, offered))
        .or(() -> checkAddedHosts(certificates, secret, offered));
  }

  /** The certificate is served, because the previous one was not valid for this host either. */
  private static Optional<Blocker> checkAddedHosts(
      CertificateState certificates, String secret, ExternalCertificate.Usable offered) {
    return CertificateHostNames.findUncoveredHost(
            certificates.input().ensemble(), offered.certificate()::matchesHost, _ -> true, false)
        .map(host ->
            Blocker.of(
                Reason.SPEC_WARNING,
                "the certificate in Secret %s is not valid for %s; reissue it with that subject alternative name (SAN)"
                    .formatted(secret, host)));
  }

  /** Running applications do not trust the new CA yet, so the user is warned before the switch. */
  private static Optional<Blocker> checkNewCa(
      CertificateState certificates, String secret, ExternalCertificate.Usable offered) {
    var names = certificates.names();
    var now = certificates.now();
    var due = certificates.activationTime(offered);
    var publishedAt = offered.trust().publishedAt().orElse(now).truncatedTo(ChronoUnit.SECONDS);
    // A fixed time makes the command safe to repeat. A second, later time would start a rotation of
    // the operator's CA.
    var earliestSwitchTime = publishedAt.plusSeconds(1);
    boolean isAutomatic =
        certificates.schedule(offered).isRestartEnough(offered.trust())
            || !certificates.usesFallbackCertificate();
    return reportIf(
        due.isAfter(now) && !certificates.isServedToClients(offered.certificate()),
        Reason.CHANGING_AUTHORITIES,
        ("the certificate in Secret %s has a new CA, and members serve it %s. Before"
                + " then, restart applications that started before %s, because they do not trust the"
                + " new CA.%s To serve the certificate now: %s")
            .formatted(
                secret,
                isAutomatic ? "from " + due.truncatedTo(ChronoUnit.SECONDS) : "only on request",
                publishedAt,
                describeClientChanges(certificates, offered.certificate())
                    + checkRootCa(secret, offered)
                        .map(root -> " " + root.message() + ".")
                        .orElse(""),
                ShellLine.format(
                    "kubectl annotate --overwrite zkc %s -n %s %s=%s %s",
                    names.cluster(),
                    names.namespace(),
                    Labels.RENEW_AUTHORITIES,
                    earliestSwitchTime,
                    Labels.FLUX_FIELD_MANAGER_OPTION)));
  }

  /** Returns what applications need in addition to a restart. */
  private static String describeClientChanges(
      CertificateState certificates, CertificateFacts next) {
    var service = certificates.names().clientService();
    var trustStore = " Java clients must use ca.p12 instead of ca.pem.";
    var address = " The certificate is not valid for " + service + ", so use the full name.";
    return (next.matchesHost(service) ? "" : address)
        + (certificates.tls().clientSecret().requiresTrustStore() ? trustStore : "");
  }

  private static Optional<Blocker> checkRootCa(String secret, ExternalCertificate.Usable offered) {
    return reportIf(
        !offered.trust().hasRootCa(),
        Reason.ROOT_MISSING,
        ("ca.crt in Secret %s lacks the root CA, so clients based on OpenSSL, such as"
                + " Node.js, reject the certificate; add the root CA to ca.crt, or add it to the"
                + " issuer of cert-manager and renew the Certificate")
            .formatted(secret));
  }

  private static Optional<Blocker> pendingBlocker(
      CertificateState certificates, String secret, String detail) {
    return Optional.of(
        Blocker.of(
            Reason.CERTIFICATE_PENDING,
            "Secret %s: %s. %s".formatted(secret, detail, describeFallback(certificates))));
  }

  private static Optional<Blocker> invalidBlocker(
      CertificateState certificates, String secret, String detail) {
    return Optional.of(
        Blocker.of(
            Reason.CERTIFICATE_INVALID,
            "Secret %s cannot be used: %s. %s"
                .formatted(secret, detail, describeFallback(certificates))));
  }

  private static String describeFallback(CertificateState certificates) {
    return certificates.usesFallbackCertificate()
        ? "Until then, members serve a certificate issued by the operator, whose CA is in Secret %s"
            .formatted(certificates.names().clientTlsSecret())
        : "Until then, members keep their current certificate";
  }

  /**
   * Warns if two thirds of the certificate's lifetime have passed and its issuer has not renewed
   * it.
   */
  private static Optional<Blocker> checkExpiry(CertificateState certificates) {
    if (certificates.source().isEmpty() || certificates.usesFallbackCertificate()) {
      return Optional.empty();
    }
    var server = certificates.tls().detailedServerCertificate().orElseThrow();
    return reportIf(
        !certificates.now().isBefore(server.renewalTime()),
        Reason.CERTIFICATE_EXPIRING,
        "the server certificate for clients expires at %s; %s"
            .formatted(server.expiresAt(), remedy(certificates)));
  }

  private static String remedy(CertificateState certificates) {
    if (certificates.tls().cas().isEmpty()) {
      return "members get no renewal because " + describeUnusableCa(certificates.input());
    }
    var source = certificates.source().orElseThrow();
    var namespace = certificates.names().namespace();
    var offered = certificates.findUsableCertificate();
    if (offered.flatMap(next -> checkNewCa(certificates, source.secret(), next)).isPresent()) {
      return "its replacement has a new CA, so follow the message of ChangingAuthorities";
    }
    return source.issuer().isPresent()
        ? "if its CA expires at that time, renew the CA and then the Certificate (cmctl renew)."
            + " Otherwise, cert-manager has failed to renew it: "
            + ShellLine.format("kubectl describe certificate %s -n %s", source.secret(), namespace)
        : "store a renewed certificate in Secret " + source.secret();
  }

  /**
   * While the cluster is paused, the operator neither renews certificates nor passes external ones
   * on to members.
   */
  public static Optional<Blocker> checkExpiryWhilePaused(TlsFacts tls, Instant now) {
    return Stream.concat(tls.memberCertificate().stream(), tls.detailedServerCertificate().stream())
        .filter(certificate -> !certificate.equals(CertificateFacts.UNREADABLE))
        .filter(certificate -> !now.isBefore(certificate.renewalTime()))
        .map(CertificateFacts::expiresAt)
        .min(Comparator.naturalOrder())
        .map(end ->
            Blocker.of(
                Reason.CERTIFICATE_EXPIRING,
                ("a member certificate expires at %s and is not renewed while"
                        + " spec.paused is true; set spec.paused to false before then")
                    .formatted(end)));
  }

  private static Optional<Blocker> checkLoadedByMembers(CertificateState certificates) {
    var state = certificates.input().state();
    var pods = state.tls().outdatedMembers().stream().map(certificates.input()::podName).toList();
    return reportIf(
        state.tls().isReloadOverdue(state.now()),
        Reason.CERTIFICATE_NOT_TAKEN,
        ("the certificates were updated at %s, but %s have not loaded them from Secret %s;"
                + " check the kubelet on their nodes, and that no NetworkPolicy keeps the operator from their port %d, or restart these members")
            .formatted(
                state.tls().writtenAt(),
                String.join(", ", pods),
                certificates.names().tlsSecret(),
                ServerLine.ELECTION_PORT));
  }

  private static Optional<Blocker> reportIf(boolean applies, Reason reason, String message) {
    return applies ? Optional.of(Blocker.of(reason, message)) : Optional.empty();
  }
}
