package dev.quorate.planner.tls;

import dev.quorate.facts.CertificateFacts;
import dev.quorate.facts.OfferedCertificate;
import dev.quorate.facts.TlsFacts;
import dev.quorate.model.CertificateSource;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.plan.Blocker;
import dev.quorate.plan.Objection;
import dev.quorate.plan.PlanInput;
import dev.quorate.plan.PlanningRule;
import dev.quorate.plan.RuleResult;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has a person to do about certificates? Whatever is missing or old is made anew, unless the
 * keys that signed for the members that run are lost: nobody would understand a member that was
 * started with others.
 */
public final class CertificateRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    var certificates = new Certificates(input);
    return RuleResult.tell(
        Stream.of(
                lost(certificates).or(() -> old(certificates)),
                offered(certificates),
                expiring(certificates),
                notTaken(certificates))
            .flatMap(Optional::stream)
            .toList());
  }

  /** The operator looks again when a Secret is there. */
  public static Optional<Objection> objection(PlanInput input, RuleResult.Begin next) {
    return lost(new Certificates(input)).map(blocker -> new Objection(blocker, Instant.MAX));
  }

  private static Optional<Blocker> lost(Certificates certificates) {
    var names = certificates.input().ensemble().names();
    return isStuck(certificates) && !certificates.exists(names.certificates())
        ? Optional.of(
            Blocker.of(
                Reason.CERTIFICATES_LOST,
                "Secrets %s and %s are gone, and no member can be started without them. Restore one of them;"
                        .formatted(names.authorities(), names.certificates())
                    + " or delete Secret %s, and then all pods of the ensemble at once: it starts again with new"
                        .formatted(names.clientCertificate())
                    + " certificates, and nobody is served meanwhile"))
        : Optional.empty();
  }

  /** Members go on with the one that they have, as long as it is valid. */
  private static Optional<Blocker> old(Certificates certificates) {
    var names = certificates.input().ensemble().names();
    return isStuck(certificates)
        ? Optional.of(
            Blocker.of(
                Reason.CERTIFICATES_LOST,
                "the certificate in Secret %s has to be made anew, and Secret %s with the keys that sign is gone; restore it"
                    .formatted(names.certificates(), names.authorities())))
        : Optional.empty();
  }

  private static boolean isStuck(Certificates certificates) {
    return certificates.areNeeded() && !certificates.areCurrent() && !certificates.canBeMade();
  }

  /** Why clients do not see the certificate that was asked for. */
  private static Optional<Blocker> offered(Certificates certificates) {
    return certificates
        .source()
        .map(CertificateSource::secret)
        .flatMap(secret ->
            switch (certificates.tls().offered()) {
              case OfferedCertificate.NotWanted _ -> Optional.empty();
              case OfferedCertificate.Pending(var why) -> pending(certificates, secret, why);
              case OfferedCertificate.Unavailable(var why) -> pending(certificates, secret, why);
              case OfferedCertificate.Unusable(var why) -> invalid(certificates, secret, why);
              case OfferedCertificate.Usable offered -> usable(certificates, secret, offered);
            });
  }

  private static Optional<Blocker> usable(
      Certificates certificates, String secret, OfferedCertificate.Usable offered) {
    var unnamed = certificates.unnamed(offered.certificate());
    if (unnamed.isPresent()) {
      return certificates.request().isPresent()
          ? pending(certificates, secret, "cert-manager makes one with other names")
          : invalid(
              certificates,
              secret,
              "the certificate does not name %s; add it".formatted(unnamed.get()));
    }
    return introduced(certificates, secret, offered).or(() -> unrooted(secret, offered));
  }

  /** Applications that run refuse it, so they are told in time. */
  private static Optional<Blocker> introduced(
      Certificates certificates, String secret, OfferedCertificate.Usable offered) {
    var names = certificates.input().ensemble().names();
    var now = certificates.input().state().now();
    var due = certificates.due(offered);
    return due.isAfter(now) && !certificates.isSeen(offered.certificate())
        ? Optional.of(
            Blocker.of(
                Reason.CHANGING_AUTHORITIES,
                "clients see the certificate in Secret %s from %s on. Restart applications before then that run since before %s: they do not trust its authority yet. To show it now: kubectl annotate --overwrite zkc %s -n %s %s=$(date -u +%%FT%%TZ) %s"
                    .formatted(
                        secret,
                        due.truncatedTo(ChronoUnit.SECONDS),
                        offered.trust().since().orElse(now).truncatedTo(ChronoUnit.SECONDS),
                        names.cluster(),
                        names.namespace(),
                        Labels.RENEW_AUTHORITIES,
                        Labels.KEPT_BY_FLUX)))
        : Optional.empty();
  }

  private static Optional<Blocker> unrooted(String secret, OfferedCertificate.Usable offered) {
    return offered.trust().rooted()
        ? Optional.empty()
        : Optional.of(
            Blocker.of(
                Reason.ROOT_MISSING,
                "Secret %s has no root of its authority in ca.crt, so clients with OpenSSL, for example Node.js, refuse the certificate; add it"
                    .formatted(secret)));
  }

  private static Optional<Blocker> pending(Certificates certificates, String secret, String why) {
    return Optional.of(
        Blocker.of(
            Reason.CERTIFICATE_PENDING,
            "Secret %s: %s. %s".formatted(secret, why, meanwhile(certificates))));
  }

  private static Optional<Blocker> invalid(Certificates certificates, String secret, String why) {
    return Optional.of(
        Blocker.of(
            Reason.CERTIFICATE_INVALID,
            "Secret %s is not used: %s. %s".formatted(secret, why, meanwhile(certificates))));
  }

  private static String meanwhile(Certificates certificates) {
    return certificates.isReplaced()
        ? "Meanwhile clients see one of the operator, whose authority is in Secret %s"
            .formatted(certificates.input().ensemble().names().clientCertificate())
        : "Meanwhile members keep the certificate that they have";
  }

  /** Two thirds of its time are over, and whoever made it has not made another one. */
  private static Optional<Blocker> expiring(Certificates certificates) {
    var now = certificates.input().state().now();
    return certificates
        .source()
        .flatMap(source ->
            certificates
                .tls()
                .serverAsOffered()
                .filter(server -> !certificates.isReplaced())
                .filter(server -> !now.isBefore(server.renewal()))
                .map(server ->
                    Blocker.of(
                        Reason.CERTIFICATE_EXPIRING,
                        "the certificate that clients see is valid until %s; %s"
                            .formatted(server.end(), remedy(source)))));
  }

  private static String remedy(CertificateSource source) {
    return source.issuer().isPresent()
        ? "either its authority ends then, or cert-manager says why it brings no new one: kubectl describe certificate "
            + source.secret()
        : "bring a new one into Secret " + source.secret();
  }

  /** Nothing is renewed then, and no certificate of others is handed on to members. */
  public static Optional<Blocker> whilePaused(TlsFacts tls, Instant now) {
    return Stream.concat(tls.member().stream(), tls.serverAsOffered().stream())
        .filter(certificate -> !certificate.equals(CertificateFacts.UNREADABLE))
        .filter(certificate -> !now.isBefore(certificate.renewal()))
        .map(CertificateFacts::end)
        .min(Comparator.naturalOrder())
        .map(end ->
            Blocker.of(
                Reason.CERTIFICATE_EXPIRING,
                "a certificate of the members is valid until %s, and they get no new one while spec.paused is true; set it to false before then"
                    .formatted(end)));
  }

  private static Optional<Blocker> notTaken(Certificates certificates) {
    var state = certificates.input().state();
    return !state.tls().isOverdue(state.now())
        ? Optional.empty()
        : Optional.of(
            Blocker.of(
                Reason.CERTIFICATE_NOT_TAKEN,
                "since %s, %s have not taken the certificates in Secret %s; see whether their nodes bring Secrets to pods, or restart these members"
                    .formatted(
                        state.tls().written(),
                        state.tls().outdated().stream()
                            .map(certificates.input()::name)
                            .collect(Collectors.joining(", ")),
                        certificates.input().ensemble().names().certificates())));
  }
}
