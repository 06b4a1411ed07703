package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.certificate.LockoutCheck;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.CertificateSource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads and evaluates the client-facing certificate that the user or cert-manager provides. An
 * instance is the result of one lookup.
 *
 * @param objects the certificate's Secret and the cert-manager {@code Certificate}, if they exist
 */
record ExternalCertificateLookup(List<HasMetadata> objects, ExternalCertificate facts) {
  private static final ResourceDefinitionContext CERTIFICATE_RESOURCE =
      new ResourceDefinitionContext.Builder()
          .withGroup(CertificateSource.CERT_MANAGER_GROUP)
          .withVersion("v1")
          .withPlural("certificates")
          .withKind("Certificate")
          .withNamespaced(true)
          .build();

  static ExternalCertificateLookup none() {
    return new ExternalCertificateLookup(List.of(), new ExternalCertificate.NotRequested());
  }

  /**
   * A Secret that cert-manager creates is in the informer cache. A Secret that the user provides is
   * fetched from the API server.
   */
  static ExternalCertificateLookup read(
      CertificateSource source,
      ResourceNames resourceNames,
      LiveObjects live,
      KubernetesClient client,
      Instant now) {
    var secret =
        live.get(Secret.class, source.secret())
            .or(() ->
                Optional.ofNullable(
                    client
                        .secrets()
                        .inNamespace(resourceNames.namespace())
                        .withName(source.secret())
                        .get()));
    var memberSecretData = TlsReader.decodeData(live.get(Secret.class, resourceNames.tlsSecret()));
    Function<String, ExternalCertificate> evaluator =
        missingReason -> evaluate(secret, memberSecretData, now, missingReason);
    return source.issuer().isPresent()
        ? readFromCertManager(secret, resourceNames, client, evaluator)
        : new ExternalCertificateLookup(
            List.copyOf(secret.stream().toList()),
            evaluator.apply("the Secret does not exist; create it"));
  }

  /**
   * @param memberSecretData the decoded data of the members' certificate Secret, which records the
   *     CAs that were published to applications
   * @param missingReason the reason to report if the Secret does not exist
   */
  private static ExternalCertificate evaluate(
      Optional<Secret> secret,
      Map<String, String> memberSecretData,
      Instant now,
      String missingReason) {
    if (secret.isEmpty()) {
      return new ExternalCertificate.Pending(missingReason);
    }
    try {
      var certificate =
          LockoutCheck.readServerCertificate(TlsReader.decodeData(secret), memberSecretData, now);
      return new ExternalCertificate.Usable(
          certificate.facts(), certificate.assessClientTrust(memberSecretData, now));
    } catch (GeneralSecurityException e) {
      return new ExternalCertificate.Unusable(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Combines the content of the Secret with the status of the cert-manager {@code Certificate}.
   *
   * @param evaluator evaluates the Secret, given the reason to report if it does not exist
   */
  static ExternalCertificate evaluateWithStatus(
      GenericKubernetesResource request, Function<String, ExternalCertificate> evaluator) {
    var statusMessage = "cert-manager reports: " + statusMessage(request);
    // In this state, the certificate in the Secret does not match the request or has expired.
    return conditionMessage(request, "Ready", "False").isPresent()
        ? new ExternalCertificate.Pending(statusMessage)
        : withRenewalTime(request, evaluator.apply(statusMessage));
  }

  /**
   * Uses cert-manager's renewal time, so that renewal is overdue only if cert-manager misses its
   * own schedule.
   */
  private static ExternalCertificate withRenewalTime(
      GenericKubernetesResource request, ExternalCertificate external) {
    String time = request.get("status", "renewalTime");
    return time != null
            && external instanceof ExternalCertificate.Usable(var certificate, var clientTrust)
        ? new ExternalCertificate.Usable(
            certificate.withExternalRenewalTime(Instant.parse(time)), clientTrust)
        : external;
  }

  /** Fetches the cert-manager {@code Certificate} to find out how far issuance has progressed. */
  private static ExternalCertificateLookup readFromCertManager(
      Optional<Secret> secret,
      ResourceNames resourceNames,
      KubernetesClient client,
      Function<String, ExternalCertificate> evaluator) {
    var objects = new ArrayList<HasMetadata>(secret.stream().toList());
    try {
      var request =
          client
              .genericKubernetesResources(CERTIFICATE_RESOURCE)
              .inNamespace(resourceNames.namespace())
              .withName(resourceNames.serverCertificate())
              .get();
      if (request != null && !isManaged(request, resourceNames)) {
        return new ExternalCertificateLookup(
            List.of(),
            new ExternalCertificate.Unavailable(
                "the operator does not manage the Certificate with this name; delete it, or replace"
                    + " issuerRef with the secretName of that Certificate"));
      }
      if (request != null) {
        objects.add(request);
        return new ExternalCertificateLookup(objects, evaluateWithStatus(request, evaluator));
      }
      return new ExternalCertificateLookup(
          objects,
          client.hasApiGroup(CertificateSource.CERT_MANAGER_GROUP, true)
              ? evaluator.apply("waiting for cert-manager to issue the certificate")
              : new ExternalCertificate.Unavailable(
                  "cert-manager is not installed; install it, or remove"
                      + " spec.tls.certificate to use certificates issued by the operator"));
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return new ExternalCertificateLookup(
          objects,
          new ExternalCertificate.Unavailable(
              "the operator has no RBAC permission for cert-manager Certificates; set"
                  + " certManager.enabled=true in the operator's Helm chart, or apply"
                  + " deploy/cert-manager.yaml"));
    }
  }

  private static boolean isManaged(HasMetadata request, ResourceNames resourceNames) {
    var expected = Labels.clusterSelector(resourceNames.cluster());
    return request.getMetadata().getLabels().entrySet().containsAll(expected.entrySet());
  }

  private static String statusMessage(GenericKubernetesResource request) {
    // An issuer's rejection appears in the Issuing condition. Ready only reports that there is no
    // certificate.
    return conditionMessage(request, "Issuing", "False")
        .or(() -> conditionMessage(request, "Ready", null))
        .orElse("no status yet");
  }

  /**
   * @param status the required status of the condition, or null for any
   */
  private static Optional<String> conditionMessage(
      GenericKubernetesResource request, String type, String status) {
    List<Map<String, Object>> conditions = request.get("status", "conditions");
    return Optional.ofNullable(conditions).stream()
        .flatMap(List::stream)
        .filter(condition -> type.equals(condition.get("type")))
        .filter(condition -> status == null || status.equals(condition.get("status")))
        .map(condition -> String.valueOf(condition.get("message")).strip().replaceAll("\\s+", " "))
        .findFirst();
  }
}
