package dev.quorate.ensemble.certificate;

import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.model.HostName;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Extracts subjects, host names, validity and fingerprints from PEM certificates. Invalid input
 * gives an empty or unreadable result instead of an exception.
 */
public final class CertificateReader {
  private CertificateReader() {}

  /** Reads the first certificate and its chain. The text may also contain a private key. */
  public static CertificateFacts read(String pem) {
    try {
      return toFacts(Pem.parseCertificates(pem));
    } catch (GeneralSecurityException _) {
      return CertificateFacts.UNREADABLE;
    }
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
   * in the chain does.
   */
  static CertificateFacts toFacts(List<X509Certificate> chain) throws GeneralSecurityException {
    var certificate = chain.getFirst();
    SortedSet<String> names = new TreeSet<>();
    var alternatives = certificate.getSubjectAlternativeNames();
    if (alternatives != null) {
      alternatives.forEach(
          name -> HostName.normalize(name.get(1).toString()).ifPresent(names::add));
    }
    var validityPeriod = ValidityPeriod.of(certificate);
    for (var each : chain) {
      validityPeriod = validityPeriod.cappedAt(ValidityPeriod.of(each).notAfter());
    }
    return new CertificateFacts(
        fingerprint(certificate),
        certificate.getIssuerX500Principal().getName(),
        names,
        validityPeriod.issuedAt(),
        validityPeriod.renewalTime(),
        validityPeriod.notAfter());
  }

  static String subject(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().getName();
  }

  static String fingerprint(X509Certificate certificate) throws GeneralSecurityException {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
  }
}
