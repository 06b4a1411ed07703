package dev.quorate.tenant;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** An application pod that keeps the content that its user's Secret had when the pod started. */
final class SimulatedClientPod {
  final String user;
  final ApplicationClient client;

  /** The paths that the pod must be able to read. */
  final Set<String> mustRead = new HashSet<>();

  /** When the pod's login was last seen in the Secret. */
  Instant loginLastCurrentAt;

  private final Map<String, String> secretData;

  SimulatedClientPod(UserZnodeFixture fixture, String user, Map<String, String> secret)
      throws IOException {
    this.user = user;
    this.client = ApplicationClient.of(fixture.server(), secret);
    this.secretData = SecretData.decodeAll(secret);
    this.loginLastCurrentAt = fixture.now();
  }

  boolean hasCertificate() {
    return client.login().startsWith("x509");
  }

  /** Returns whether the pod started after its Secret was updated for the last CA rotation step. */
  boolean trustsCurrentCas(EnsembleCas cas) throws GeneralSecurityException {
    return cas.clientTrustData("")
        .get(ResourceKeys.TLS_CA)
        .equals(secretData.get(ResourceKeys.TLS_CA));
  }

  /**
   * Returns whether the pod and the members trust each other's certificates. The test server itself
   * receives only a name.
   */
  boolean canHandshake(EnsembleCas cas, Instant now) throws GeneralSecurityException {
    var members = cas.issueForMembers(new TreeSet<>(Set.of("zk")), now);
    return isTrusted(
            secretData.get(ResourceKeys.TLS_CERTIFICATE), members.get(ResourceKeys.CLIENTS_CA))
        && isTrusted(members.get(ResourceKeys.MEMBER_PEM), secretData.get(ResourceKeys.TLS_CA));
  }

  private static boolean isTrusted(String presented, String trusted)
      throws GeneralSecurityException {
    var certificate = certificates(presented).iterator().next();
    return certificates(trusted).stream().anyMatch(each -> hasSigned(each, certificate));
  }

  private static boolean hasSigned(Certificate ca, Certificate certificate) {
    try {
      certificate.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  private static Collection<? extends Certificate> certificates(String pem)
      throws GeneralSecurityException {
    var text = pem.substring(pem.indexOf("-----BEGIN CERTIFICATE"));
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(text.getBytes(US_ASCII)));
  }
}
