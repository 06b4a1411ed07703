package dev.quorate.ensemble.certificate;

import dev.quorate.model.kubernetes.ResourceKeys;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bouncycastle.asn1.x509.Extension;

/**
 * A certificate followed by its intermediate CAs. Checks whether TLS clients would accept the chain
 * with a given set of trusted CAs.
 *
 * @param certificates the certificates, each signed by the next
 */
record CertificateChain(List<X509Certificate> certificates) {
  CertificateChain {
    certificates = List.copyOf(certificates);
  }

  /** Parses a PEM text. The chain is empty if the text is invalid. */
  static CertificateChain read(String pem) {
    return new CertificateChain(Pem.findCertificates(pem));
  }

  /** Returns the separate chain for clients in the members' Secret; empty if there is none. */
  static CertificateChain presented(Map<String, String> memberSecret) {
    return read(memberSecret.getOrDefault(ResourceKeys.SERVER_PEM, ""));
  }

  static boolean isSignedBy(X509Certificate certificate, X509Certificate ca) {
    try {
      certificate.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  static boolean isRoot(X509Certificate ca) {
    return isSignedBy(ca, ca);
  }

  /**
   * Validates the path to the root CA as clients do, including what each CA may sign. Java accepts
   * a trust anchor without checks, but OpenSSL and Go validate it like any other certificate, so it
   * is checked too.
   *
   * @return the path, as far as the given CAs extend it
   * @throws GeneralSecurityException with the reason why clients would reject the chain
   */
  List<X509Certificate> validate(List<X509Certificate> cas, Instant now)
      throws GeneralSecurityException {
    var path = buildPath(cas);
    var last = path.getLast();
    if (!cas.contains(last)) {
      throw new GeneralSecurityException("no trusted CA has signed " + describe(last));
    }
    if (path.size() > 1 && last.getVersion() > 1 && last.getBasicConstraints() < 0) {
      throw new GeneralSecurityException(
          "clients reject %s: it is not a CA certificate (basic constraint CA:TRUE is missing)"
              .formatted(describe(last)));
    }
    var signed = shouldValidateAnchor(path) ? path : path.subList(0, path.size() - 1);
    var parameters = new PKIXParameters(Set.of(new TrustAnchor(last, null)));
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(now));
    try {
      last.checkValidity(Date.from(now));
      CertPathValidator.getInstance("PKIX")
          .validate(CertificateFactory.getInstance("X.509").generateCertPath(signed), parameters);
    } catch (CertPathValidatorException e) {
      throw rejection(signed.get(Math.max(0, e.getIndex())), e.getMessage(), e);
    } catch (CertificateExpiredException | CertificateNotYetValidException e) {
      throw rejection(last, "it has expired or is not valid yet (%s)".formatted(e.getMessage()), e);
    }
    return path;
  }

  /**
   * Java enforces the name constraints of a root CA only if the root is part of the validated path.
   */
  private static boolean shouldValidateAnchor(List<X509Certificate> path) {
    var last = path.getLast();
    return path.size() == 1
        || (isRoot(last) && last.getExtensionValue(Extension.nameConstraints.getId()) != null);
  }

  /**
   * Prefers roots and later expiry among several issuers. A CA keeps its key when it is renewed or
   * cross-signed.
   */
  private List<X509Certificate> buildPath(List<X509Certificate> cas) {
    var path = new ArrayList<X509Certificate>();
    path.add(certificates.getFirst());
    certificates.stream().skip(1).takeWhile(each -> !cas.contains(each)).forEach(path::add);
    while (!cas.contains(path.getLast()) || !isRoot(path.getLast())) {
      var next =
          cas.stream()
              .filter(each -> !path.contains(each) && hasIssued(each, path.getLast()))
              .max(
                  Comparator.comparing(CertificateChain::isRoot)
                      .thenComparing(X509Certificate::getNotAfter));
      if (next.isEmpty()) {
        break;
      }
      path.add(next.get());
    }
    return path;
  }

  private static boolean hasIssued(X509Certificate ca, X509Certificate certificate) {
    return ca.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())
        && isSignedBy(certificate, ca);
  }

  private String describe(X509Certificate certificate) {
    return certificate.equals(certificates.getFirst())
        ? "the certificate"
        : "the CA certificate " + certificate.getSubjectX500Principal().getName();
  }

  private GeneralSecurityException rejection(
      X509Certificate certificate, String reason, Exception cause) {
    return new GeneralSecurityException(
        "clients reject %s: %s".formatted(describe(certificate), reason), cause);
  }

  /** Returns whether a client that trusts only this CA accepts the chain. */
  boolean isTrustedBy(X509Certificate ca, Instant now) {
    try {
      validate(List.of(ca), now);
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  /** Returns whether the CA is in the chain or has signed one of its certificates. */
  boolean chainsTo(X509Certificate ca) {
    return certificates.stream().anyMatch(each -> each.equals(ca) || isSignedBy(each, ca));
  }

  /** Returns whether the given CAs extend the chain to a self-signed root. */
  boolean reachesRootIn(List<X509Certificate> cas) {
    return issuersIn(cas).stream().anyMatch(CertificateChain::isRoot);
  }

  /** Returns those of the given CAs that are on any path from this chain up to a root. */
  List<X509Certificate> issuersIn(List<X509Certificate> cas) {
    var path = new ArrayList<>(certificates);
    for (int i = 0; i < path.size(); i++) {
      for (var ca : cas) {
        if (!path.contains(ca) && isSignedBy(path.get(i), ca)) {
          path.add(ca);
        }
      }
    }
    return cas.stream().filter(path::contains).toList();
  }
}
