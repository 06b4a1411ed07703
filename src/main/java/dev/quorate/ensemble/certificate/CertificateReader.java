package dev.quorate.ensemble.certificate;

import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * Extracts subjects, host names, validity and fingerprints from PEM certificates. Invalid input
 * gives an empty or unreadable result instead of an exception.
 */
public final class CertificateReader {
  private static final List<Object> HOST_NAME_TYPES =
      List.of(GeneralName.dNSName, GeneralName.iPAddress);

  private CertificateReader() {}

  /** Reads the first certificate and its chain. The text may also contain a private key. */
  public static CertificateFacts read(String pem) {
    return read(pem, List.of());
  }

  private static CertificateFacts read(String pem, List<X509Certificate> cas) {
    try {
      var chain = Pem.parseCertificates(pem);
      var path = new ArrayList<>(chain);
      // A root that was renewed with the same key also validates the certificates of its
      // predecessor.
      new CertificateChain(chain)
          .issuersIn(cas).stream()
              .filter(CertificateChain::isRoot)
              .max(Comparator.comparing(X509Certificate::getNotAfter))
              .ifPresent(path::add);
      return toFacts(chain, path);
    } catch (GeneralSecurityException _) {
      return CertificateFacts.UNREADABLE;
    }
  }

  /**
   * Reads the certificate that clients see from the data of the members' Secret. It expires with
   * its root CA at the latest.
   */
  public static CertificateFacts readPresented(Map<String, String> memberSecret) {
    var member = memberSecret.getOrDefault(ResourceKeys.MEMBER_PEM, "");
    return read(
        memberSecret.getOrDefault(ResourceKeys.SERVER_PEM, member),
        ClientTrustBundle.read(memberSecret).certificates());
  }

  /** Returns when the first certificate expires; empty if the text is invalid. */
  public static Optional<Instant> findExpiry(String pem) {
    return Optional.of(read(pem))
        .filter(facts -> !facts.equals(CertificateFacts.UNREADABLE))
        .map(CertificateFacts::expiresAt);
  }

  /** Returns the subjects of all certificates in the text; empty if the text is invalid. */
  public static SortedSet<String> subjects(String pem) {
    return new TreeSet<>(
        Pem.findCertificates(pem).stream().map(CertificateReader::subject).toList());
  }

  /**
   * Returns whether two certificates in the text have the same subject; false if the text is
   * invalid.
   */
  public static boolean hasDuplicateSubjects(String pem) {
    return subjects(pem).size() < Pem.findCertificates(pem).size();
  }

  /**
   * Returns the facts of the first certificate. For clients, it expires as soon as any certificate
   * on the path to its root does.
   */
  static CertificateFacts toFacts(List<X509Certificate> chain, List<X509Certificate> path)
      throws GeneralSecurityException {
    var certificate = chain.getFirst();
    SortedSet<String> names = new TreeSet<>();
    var alternatives = certificate.getSubjectAlternativeNames();
    if (alternatives != null) {
      // Names are not validated: zk-client.1st is no valid input, but 1st is a valid namespace.
      alternatives.stream()
          .filter(name -> HOST_NAME_TYPES.contains(name.getFirst()))
          .forEach(name -> names.add(name.get(1).toString().toLowerCase(Locale.ROOT)));
    }
    var validityPeriod = ValidityPeriod.of(certificate);
    for (var each : path) {
      validityPeriod = validityPeriod.cappedAt(ValidityPeriod.of(each).notAfter());
    }
    return new CertificateFacts(
        fingerprint(chain.toArray(X509Certificate[]::new)),
        certificate.getIssuerX500Principal().getName(),
        names,
        validityPeriod.issuedAt(),
        validityPeriod.renewalTime(),
        validityPeriod.notAfter());
  }

  static String subject(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().getName();
  }

  static String fingerprint(X509Certificate... certificates) throws GeneralSecurityException {
    var digest = MessageDigest.getInstance("SHA-256");
    for (var each : certificates) {
      digest.update(each.getEncoded());
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
