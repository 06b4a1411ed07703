package dev.quorate.ensemble.certificate;

import dev.quorate.ensemble.state.CertificateSwitchSchedule;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.spec.Ensemble;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The entries of the members' Secret for the certificate that members present to clients, if it is
 * in a different file from the certificate that they present to each other. Once added, the file
 * stays, because pods mount it until they are recreated.
 *
 * @param pem the private key and certificate; empty to use the certificate that members present to
 *     each other
 * @param previousLeaf the previous certificate, which some members may still present
 * @param trustBundle the CAs that clients must trust in addition to the member CA
 */
public record ClientFacingCertificate(
    Optional<String> pem, String previousLeaf, ClientTrustBundle trustBundle) {

  /**
   * Switches to an external certificate once applications have had time to trust its CAs. Until
   * then, the current certificate is kept.
   *
   * @param memberSecret the current data of the members' Secret
   * @param tlsEnabledAt since when the ensemble has had certificates
   */
  public static ClientFacingCertificate withExternal(
      Map<String, String> memberSecret,
      Ensemble ensemble,
      ExternalServerCertificate certificate,
      Instant tlsEnabledAt,
      Instant now)
      throws GeneralSecurityException {
    var presented = CertificateReader.readPresented(memberSecret);
    var service = ensemble.names().clientService();
    var trust = certificate.assessClientTrust(memberSecret, now);
    var switchTime =
        new CertificateSwitchSchedule(presented, certificate.facts(), service, tlsEnabledAt)
            .switchTime(trust, ensemble.requests(), now);
    boolean isDue = !memberSecret.containsKey(ResourceKeys.MEMBER_PEM) || !switchTime.isAfter(now);
    var pem = isDue ? Optional.of(certificate.pem()) : currentExternalPem(memberSecret, now);
    var path = CertificateChain.read(pem.orElse(""));
    var bundle = updateTrustBundle(memberSecret, certificate, now);
    return new ClientFacingCertificate(
        pem,
        previousLeaf(memberSecret),
        bundle.sortedFirst(path.issuersIn(bundle.certificates())::contains));
  }

  /**
   * Keeps the current certificate, as long as it is valid, while no external certificate is
   * available.
   *
   * @param memberSecret the current data of the members' Secret
   */
  public static ClientFacingCertificate withCurrent(Map<String, String> memberSecret, Instant now)
      throws GeneralSecurityException {
    var chain = CertificateChain.presented(memberSecret);
    var bundle = ClientTrustBundle.read(memberSecret).withoutGracePeriodFor(chain);
    return new ClientFacingCertificate(
        currentExternalPem(memberSecret, now), previousLeaf(memberSecret), bundle);
  }

  /** Returns to the operator's certificate. */
  public static ClientFacingCertificate withoutExternal(Map<String, String> memberSecret) {
    var chain = CertificateChain.presented(memberSecret);
    var bundle = ClientTrustBundle.read(memberSecret).neededFor(chain);
    return new ClientFacingCertificate(Optional.empty(), previousLeaf(memberSecret), bundle);
  }

  /**
   * Returns the external certificate that clients currently see; empty if there is none or it is
   * about to expire.
   */
  private static Optional<String> currentExternalPem(
      Map<String, String> memberSecret, Instant now) {
    return Optional.ofNullable(memberSecret.get(ResourceKeys.SERVER_PEM))
        .filter(server -> !server.equals(memberSecret.get(ResourceKeys.MEMBER_PEM)))
        .filter(_ -> CertificateReader.readPresented(memberSecret).isUsableAt(now));
  }

  /**
   * Adds the CAs of the new certificate, and keeps those of the previous one, which some members
   * still present.
   */
  private static ClientTrustBundle updateTrustBundle(
      Map<String, String> memberSecret, ExternalServerCertificate certificate, Instant now)
      throws GeneralSecurityException {
    // The first clients of a new ensemble have never trusted any other CA.
    var since = memberSecret.isEmpty() ? Instant.EPOCH : now;
    return ClientTrustBundle.read(memberSecret)
        .neededFor(CertificateChain.presented(memberSecret))
        .withAdded(Pem.parseCertificates(certificate.caPem()), since);
  }

  private static String previousLeaf(Map<String, String> memberSecret) {
    return leafPem(memberSecret.getOrDefault(ResourceKeys.SERVER_PEM, ""));
  }

  private static String leafPem(String pem) {
    return Pem.findCertificates(pem).stream().findFirst().map(Pem::encode).orElse("");
  }

  /**
   * Returns the entries for the members' Secret.
   *
   * @param memberEntries the other entries of that Secret
   */
  public Map<String, String> toSecretData(Map<String, String> memberEntries)
      throws GeneralSecurityException {
    var presented = pem.orElseGet(() -> memberEntries.get(ResourceKeys.MEMBER_PEM));
    var entries = new TreeMap<String, String>();
    entries.put(ResourceKeys.SERVER_PEM, presented);
    entries.put(ResourceKeys.RECENT_SERVER_CERTS, leafPem(presented) + previousLeaf);
    entries.put(ResourceKeys.SERVER_CA, trustBundle.toPem());
    entries.put(ResourceKeys.SERVER_CA_PUBLISH_TIMES, trustBundle.formatPublicationTimes());
    return entries;
  }

  /** Returns the CAs that clients must trust in addition to the member CA, as PEM. */
  public String additionalCaPem() {
    return trustBundle.toPem();
  }

  /**
   * Whether this replaces an external certificate with one of the same CA, and changes no trust.
   */
  public boolean isRenewalOf(Map<String, String> memberSecret) {
    var next = CertificateChain.read(pem.orElse(""));
    var presented = CertificateChain.presented(memberSecret);
    var cas = trustBundle.certificates();
    return !next.equals(presented)
        && !Collections.disjoint(next.issuersIn(cas), presented.issuersIn(cas))
        && cas.equals(ClientTrustBundle.read(memberSecret).certificates());
  }
}
