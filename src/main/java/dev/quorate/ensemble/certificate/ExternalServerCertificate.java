package dev.quorate.ensemble.certificate;

import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.ExternalCertificate.ClientTrust;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/**
 * A server certificate from a user or from cert-manager that members present to clients. It is
 * validated, and normalized to the only format that every supported ZooKeeper release reads.
 *
 * @param pem the private key, the certificate and its intermediate CAs
 * @param caPem the CA certificates that clients must trust, as PEM
 */
public record ExternalServerCertificate(String pem, String caPem, CertificateFacts facts) {
  private static final byte[] TEST_PAYLOAD = {1};

  private static final String EMPTY_ISSUER_MESSAGE =
      "the certificate has an empty issuer name, which Java rejects; give a self-signed"
          + " certificate a common name (with cert-manager, set"
          + " spec.tls.certificate.request.commonName)";

  /** The index of the digitalSignature bit in the key usage extension. */
  private static final int DIGITAL_SIGNATURE = 0;

  /**
   * Reads and validates the certificate in a TLS Secret.
   *
   * @throws GeneralSecurityException with the reason why the certificate cannot be used
   */
  public static ExternalServerCertificate read(Map<String, String> secretData, Instant now)
      throws GeneralSecurityException {
    var chain = readCertificates(secretData, ResourceKeys.TLS_CERTIFICATE);
    var key = readKey(secretData);
    var leaf = chain.getFirst();
    checkChainOrder(chain);
    if (!keyMatches(key, leaf)) {
      throw new GeneralSecurityException(
          "the private key in %s does not match the certificate; store the matching key"
              .formatted(ResourceKeys.TLS_KEY));
    }
    checkValidity(ValidityPeriod.of(leaf), now);
    checkKeyUsage(leaf);
    var cas = readCas(secretData, chain);
    var path = new CertificateChain(chain).validate(cas, now);
    // Running clients may have only the root, so members also present the intermediates of ca.crt.
    var belowRoot = path.stream().filter(each -> !CertificateChain.isRoot(each)).toList();
    var presented = belowRoot.size() > chain.size() ? belowRoot : chain;
    var facts = CertificateReader.toFacts(presented, path);
    if (!facts.isUsableAt(now)) {
      throw new GeneralSecurityException(
          "the certificate expires at %s, too soon for the members to load it; renew it"
              .formatted(facts.expiresAt()));
    }
    return new ExternalServerCertificate(
        Pem.encode(key) + Pem.encode(presented), Pem.encode(cas), facts);
  }

  /**
   * Returns whether, and since when, the CAs of this certificate have been published to
   * applications.
   *
   * @param memberSecret the data of the members' Secret
   */
  public ClientTrust assessClientTrust(Map<String, String> memberSecret, Instant now)
      throws GeneralSecurityException {
    var bundle = ClientTrustBundle.read(memberSecret);
    var path = new CertificateChain(Pem.parseCertificates(pem));
    var cas = Pem.parseCertificates(caPem);
    var trusting = bundle.filter(each -> path.isTrustedBy(each, now));
    boolean isAlreadyInUse =
        trusting.certificates().stream()
            .anyMatch(CertificateChain.presented(memberSecret)::chainsTo);
    var sufficient = path.reachesRootIn(cas) ? trusting.filter(CertificateChain::isRoot) : trusting;
    return new ClientTrust(
        isAlreadyInUse ? Optional.of(Instant.EPOCH) : sufficient.earliestPublishedAt(),
        bundle.certificates().containsAll(cas),
        path.reachesRootIn(cas));
  }

  private static List<X509Certificate> readCertificates(Map<String, String> secretData, String key)
      throws GeneralSecurityException {
    try {
      return Pem.parseCertificates(require(secretData, key));
    } catch (GeneralSecurityException e) {
      var reason = String.valueOf(e.getMessage());
      throw new GeneralSecurityException(
          "%s: %s".formatted(key, reason.contains("Empty issuer") ? EMPTY_ISSUER_MESSAGE : reason));
    }
  }

  private static PrivateKey readKey(Map<String, String> secretData)
      throws GeneralSecurityException {
    try {
      return Pem.parseKey(require(secretData, ResourceKeys.TLS_KEY));
    } catch (GeneralSecurityException e) {
      throw new GeneralSecurityException("%s: %s".formatted(ResourceKeys.TLS_KEY, e.getMessage()));
    }
  }

  private static String require(Map<String, String> secretData, String key)
      throws GeneralSecurityException {
    var text = secretData.get(key);
    if (text == null || text.isBlank()) {
      throw new GeneralSecurityException("is missing or empty");
    }
    return text;
  }

  private static boolean keyMatches(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    if (!key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
      return false;
    }
    var signature =
        Signature.getInstance(
            "RSA".equals(key.getAlgorithm()) ? "SHA256withRSA" : "SHA256withECDSA");
    signature.initSign(key);
    signature.update(TEST_PAYLOAD);
    var signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    signature.update(TEST_PAYLOAD);
    try {
      return signature.verify(signed);
    } catch (SignatureException _) {
      // RSA keys of different sizes have signatures of different lengths.
      return false;
    }
  }

  private static void checkValidity(ValidityPeriod validityPeriod, Instant now)
      throws GeneralSecurityException {
    if (now.isBefore(validityPeriod.notBefore())) {
      throw new GeneralSecurityException(
          "the certificate is not valid before %s".formatted(validityPeriod.notBefore()));
    }
    if (now.isAfter(validityPeriod.notAfter())) {
      throw new GeneralSecurityException(
          "the certificate expired at %s; renew it".formatted(validityPeriod.notAfter()));
    }
  }

  private static void checkKeyUsage(X509Certificate certificate) throws GeneralSecurityException {
    boolean[] allowed = certificate.getKeyUsage();
    if (allowed != null && !allowed[DIGITAL_SIGNATURE]) {
      throw new GeneralSecurityException(
          "the certificate lacks the key usage digitalSignature, which"
              + " TLS requires; reissue it with that usage");
    }
    var uses = certificate.getExtendedKeyUsage();
    if (uses != null && !uses.contains(KeyPurposeId.id_kp_serverAuth.getId())) {
      throw new GeneralSecurityException(
          "the certificate lacks the extended key usage serverAuth; reissue it as a server certificate");
    }
  }

  private static void checkChainOrder(List<X509Certificate> chain) throws GeneralSecurityException {
    for (int i = 1; i < chain.size(); i++) {
      if (!CertificateChain.isSignedBy(chain.get(i - 1), chain.get(i))) {
        throw new GeneralSecurityException(
            ("%s: certificate %d is not signed by the next certificate; order the"
                    + " chain from the server certificate to the root CA")
                .formatted(ResourceKeys.TLS_CERTIFICATE, i));
      }
    }
  }

  /** Falls back to the end of the chain, because issuers for public CAs omit {@code ca.crt}. */
  private static List<X509Certificate> readCas(
      Map<String, String> secretData, List<X509Certificate> chain) throws GeneralSecurityException {
    var last = chain.getLast();
    // Templates produce an empty ca.crt when there is no CA.
    if (secretData.getOrDefault(ResourceKeys.TLS_CA, "").isBlank()) {
      if (chain.size() == 1 && !CertificateChain.isRoot(last)) {
        throw new GeneralSecurityException(
            "%s is missing, and %s contains no certificate chain; add the CA certificate"
                .formatted(ResourceKeys.TLS_CA, ResourceKeys.TLS_CERTIFICATE));
      }
      return List.of(last);
    }
    var cas = readCertificates(secretData, ResourceKeys.TLS_CA);
    if (!cas.contains(last) && cas.stream().noneMatch(a -> CertificateChain.isSignedBy(last, a))) {
      throw new GeneralSecurityException(
          "no CA certificate in %s has signed the last certificate in %s; add the issuing CA"
              .formatted(ResourceKeys.TLS_CA, ResourceKeys.TLS_CERTIFICATE));
    }
    return cas;
  }

  /** Omits the private key. */
  @Override
  public String toString() {
    return "ServerCertificate[%s]".formatted(facts);
  }
}
