package dev.quorate.ensemble.certificate;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Compares new certificate files with those in use, before members or clients get them. Each method
 * throws with the cause if a client that works now would be locked out. The callers then keep the
 * working files. The observation and the writer call the same methods, so the status reports
 * exactly what is not written. {@code CertificateHostNames} does the same for host names, which
 * depend on the spec. All Secret data is decoded, and empty for a missing Secret.
 */
public final class LockoutCheck {
  /** Earlier releases load only the last certificate of each subject from a PEM trust store. */
  private static final ZooKeeperVersion LOADS_ALL_CAS = new ZooKeeperVersion(3, 9, 6);

  private LockoutCheck() {}

  /**
   * Reads the CA Secret, unless it is an outdated copy or has foreign CAs. The members' Secret
   * shows which CAs are in use. If that Secret is missing or is an older copy, the client Secret
   * does.
   */
  public static EnsembleCas readCas(
      Map<String, String> caSecret,
      Map<String, String> memberSecret,
      Map<String, String> clientSecret)
      throws GeneralSecurityException {
    var cas = EnsembleCas.read(caSecret);
    var ofMembers = certificates(memberSecret, ResourceKeys.MEMBERS_CA);
    var ofClients = certificates(clientSecret, ResourceKeys.TLS_CA);
    boolean fitsMembers =
        canReplace(ofMembers, cas, CaPair::members)
            && canReplace(
                certificates(memberSecret, ResourceKeys.CLIENTS_CA), cas, CaPair::clients);
    boolean fitsClients = canReplace(ofClients, cas, CaPair::members);
    boolean fits =
        ofMembers.isEmpty()
            ? fitsClients
            : fitsMembers || (fitsClients && hasNewerSigner(ofClients, ofMembers));
    if (!fits) {
      throw new GeneralSecurityException("it does not have the CAs that are in use");
    }
    return cas;
  }

  /**
   * Whether new certificates would be trusted, existing ones would stay trusted, and no CA that a
   * rotation has removed would return.
   *
   * @param trusted the CAs that are trusted now, starting with the one that signs
   */
  private static boolean canReplace(
      List<X509Certificate> trusted,
      EnsembleCas cas,
      Function<CaPair, CertificateAuthority> purpose) {
    var certificate = purpose.andThen(CertificateAuthority::certificate);
    return trusted.isEmpty()
        || (trusted.contains(certificate.apply(cas.current()))
            && cas.trustedCas().map(certificate).anyMatch(trusted.getFirst()::equals)
            && cas.previous().stream().map(certificate).allMatch(trusted::contains));
  }

  private static boolean hasNewerSigner(List<X509Certificate> cas, List<X509Certificate> others) {
    return !cas.isEmpty()
        && ValidityPeriod.of(cas.getFirst())
            .notBefore()
            .isAfter(ValidityPeriod.of(others.getFirst()).notBefore());
  }

  /**
   * Reads a server certificate, unless clients would lose the path to a root CA that they have now.
   */
  public static ExternalServerCertificate readServerCertificate(
      Map<String, String> provided, Map<String, String> memberSecret, Instant now)
      throws GeneralSecurityException {
    var certificate = ExternalServerCertificate.read(provided, now);
    var presented = CertificateChain.presented(memberSecret);
    var published = presented.issuersIn(ClientTrustBundle.read(memberSecret).certificates());
    var future = new ArrayList<>(published);
    future.addAll(Pem.parseCertificates(certificate.caPem()));
    if (presented.reachesRootIn(published)
        && !CertificateChain.read(certificate.pem()).reachesRootIn(future)) {
      throw new GeneralSecurityException(
          "ca.crt lacks the root CA, so clients based on OpenSSL would reject the new certificate; add the root CA to ca.crt");
    }
    return certificate;
  }

  /** Checks that members of this ZooKeeper release would trust every one of these client CAs. */
  static void checkClientCas(String pem, ZooKeeperVersion running) throws GeneralSecurityException {
    if (running.compareTo(LOADS_ALL_CAS) >= 0) {
      return;
    }
    var keys = new TreeMap<String, PublicKey>(String.CASE_INSENSITIVE_ORDER);
    for (var ca : Pem.findCertificates(pem)) {
      var other = keys.put(CertificateReader.subject(ca), ca.getPublicKey());
      if (other != null && !other.equals(ca.getPublicKey())) {
        throw new GeneralSecurityException(
            ("two CAs have the name %s, and ZooKeeper %s would reject the clients of one of them;"
                    + " keep only one until the members run %s or later")
                .formatted(CertificateReader.subject(ca), running, LOADS_ALL_CAS));
      }
    }
  }

  private static List<X509Certificate> certificates(Map<String, String> secret, String key) {
    return Pem.findCertificates(secret.getOrDefault(key, ""));
  }
}
