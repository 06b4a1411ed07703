package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.ExternalCertificate;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the status of a cert-manager {@code Certificate} affects an existing certificate. */
class ExternalCertificateLookupTest {
  private static final Instant ISSUED_AT = Instant.parse("2026-10-01T00:00:00Z");

  private static ExternalCertificate evaluate(Duration validity, String status) {
    var facts =
        new CertificateFacts(
            "id",
            "CN=company",
            new TreeSet<>(),
            ISSUED_AT,
            ISSUED_AT.plus(validity.multipliedBy(2).dividedBy(3)),
            ISSUED_AT.plus(validity));
    var clientTrust = new ExternalCertificate.ClientTrust(Optional.empty(), true, true);
    return ExternalCertificateLookup.evaluateWithStatus(
        Serialization.unmarshal(
            "apiVersion: cert-manager.io/v1\nkind: Certificate\nstatus: %s".formatted(status),
            GenericKubernetesResource.class),
        _ -> new ExternalCertificate.Usable(facts, clientTrust));
  }

  /**
   * In the last case, the certificate expires with its CA, which cert-manager does not take into
   * account.
   */
  @ParameterizedTest
  @CsvSource({"P90D, P75D, P76D", "PT24H, PT16H, PT20H", "P30D, P60D, P20D"})
  void renewalIsOverdueBetweenCertManagersRenewalTimeAndExpiry(
      Duration validity, Duration renewalAfter, Duration overdueAfter) {
    assertThat(evaluate(validity, "{renewalTime: '%s'}".formatted(ISSUED_AT.plus(renewalAfter))))
        .isInstanceOfSatisfying(
            ExternalCertificate.Usable.class,
            usable ->
                assertThat(usable.certificate().renewalTime())
                    .isEqualTo(ISSUED_AT.plus(overdueAfter)));
  }

  /**
   * cert-manager waits without a limit for an issuer that does not exist, and reports no failure.
   */
  @Test
  void certificateOfThePreviousIssuerIsReportedAsPending() {
    var status =
        "{conditions: [{type: Ready, status: 'False', message: new issuer}, {type: Issuing, status: 'True'}]}";
    assertThat(evaluate(Duration.ofDays(90), status))
        .isEqualTo(new ExternalCertificate.Pending("cert-manager reports: new issuer"));
  }

  /** Ready stays True if only a renewal has failed. */
  @Test
  void failedIssuanceIsReportedUnlessTheCertificateIsStillReady() {
    var status =
        "{conditions: [{type: Ready, status: '%s'}, {type: Issuing, status: 'False', message: refused}]}";
    assertThat(evaluate(Duration.ofDays(90), status.formatted("False")))
        .isEqualTo(new ExternalCertificate.Pending("cert-manager reports: refused"));
    assertThat(evaluate(Duration.ofDays(90), status.formatted("True")))
        .isInstanceOf(ExternalCertificate.Usable.class);
  }
}
